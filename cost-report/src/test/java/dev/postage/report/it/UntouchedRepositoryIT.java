package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.Main;
import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.console.ShellQuoting;
import dev.postage.report.launch.Cleanup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares commits of a project whose build writes to whichever repository Git gives it. */
@Tag("ci")
final class UntouchedRepositoryIT {
    private static final String BUILD = """
            cat notes >> "$TOP/built"
            echo build > notes && git commit -qam Build && git tag -f built && git config build.ran true
            # with a scenario to measure, Postage goes on to the base
            touch postage.yaml && printf '%s\\t%s\\t.\\n' "$PWD" output "$PWD" selected >> "$POSTAGE_BUILD_EXCHANGE/facts"
            [ -z "$KILL" ] || kill -9 $PPID
            """;

    /** It changes folder, as a hook for one module does. */
    private static final String CHECK = """
            #!/bin/sh
            files() { find "$TOP"/user* -print -type f -exec cksum {} + | sort; }
            files > "$TOP/before"
            cd app && %s upgrade --base main
            echo $? > "$TOP/code"
            files > "$TOP/after"
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void projectOnABranch() throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve("user/app")).resolve("mvnw"), BUILD);
        Files.writeString(folder.resolve("check"), CHECK.formatted(postage()));
        sh("""
                chmod +x ../check
                git init -q -b main && git config user.name Ann && git config user.email ann@acme.example
                touch app/pom.xml && echo base > app/notes && git add . && git commit -qm Base
                git switch -qc feature && echo one > other && git add . && git commit -qm One
                """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "edit && hook pre-commit && git commit -am Edit",
                "edit && hook pre-commit && git add . && git commit -m Edit",
                "edit && hook pre-commit && git commit -m Edit app/notes",
                "hook pre-commit && git worktree add ../user2 && cd ../user2 && edit && git commit -am Edit",
                "edit && git commit -am Edit && git rebase --exec ../check HEAD~",
                "edit && mv .git ../user.git && export GIT_DIR=\"$TOP/user.git\" GIT_WORK_TREE=\"$PWD\" && ../check && git commit -am Edit"
            })
    void leavesTheCommitAsTheUserMadeIt(String commands) throws Exception {
        String output = sh("edit() { echo edit > app/notes; }; hook() { cp ../check .git/hooks/$1; }; " + commands
                + " && git show HEAD:app/notes HEAD:other");
        assertThat(output).endsWith("edit\none\n");
        assertThat(folder.resolve("built")).content().startsWith("edit\nbase\n");
        assertThat(folder.resolve("after")).hasSameTextualContentAs(folder.resolve("before"));
    }

    @Test
    void leavesNothingBehindWhenKilled() throws Exception {
        sh("echo edit > app/notes && KILL=true ../check");
        assertThat(folder.resolve("code")).hasContent("137");
        assertThat(folder.resolve("after")).hasSameTextualContentAs(folder.resolve("before"));
    }

    private String postage() {
        return ShellQuoting.join(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    }

    private String sh(String script) throws Exception {
        try (Cleanup cleanup = new Cleanup()) {
            ExternalTool.Output result = new ExternalTool(
                            folder.resolve("user"), Map.of("TOP", folder.toString()), "no sh")
                    .run(List.of("sh", "-ec", script), cleanup);
            assertThat(result.exitCode()).as(result.text()).isZero();
            return result.text();
        }
    }
}
