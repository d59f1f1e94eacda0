package dev.postage.report.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.postage.report.launch.Cleanup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WorkingCopyTest {
    private static final Map<String, String> GIT = Map.of(
            "GIT_AUTHOR_NAME", "Ann",
            "GIT_AUTHOR_EMAIL", "ann@acme.example",
            "GIT_COMMITTER_NAME", "Ann",
            "GIT_COMMITTER_EMAIL", "ann@acme.example",
            "GIT_ALLOW_PROTOCOL", "file");

    private final Cleanup cleanup = new Cleanup();

    @TempDir
    private Path folder;

    @BeforeEach
    void projectWithSubmodule() throws Exception {
        sh(".", "git init -q lib && cd lib && echo old > a && git add a && git commit -qm a");
        sh(".", "git init -q app && cd app && git submodule add -q ../lib 'the lib' && git commit -qm a");
    }

    @AfterEach
    void close() {
        cleanup.close();
    }

    @Test
    void includesIntentToAddFilesAndChangesInSubmodules() throws Exception {
        String status = sh("app", "echo new > 'the lib/a'; echo b > b; git add -N b; echo c > c; git status -s");
        WorkingCopy app = copy("app");
        assertThat(checkOut(app, "HEAD").resolve("the lib/a")).hasContent("old");
        Path now = checkOut(app, app.snapshot());
        assertThat(now.resolve("the lib/a")).hasContent("new");
        assertThat(now.resolve("b")).hasContent("b");
        assertThat(now.resolve("c")).doesNotExist();
        assertThat(sh("app", "git status -s")).isEqualTo(status);
    }

    @Test
    void checksOutASubmoduleThatWasRemovedSince() throws Exception {
        sh("app", "git rm -q 'the lib' && git commit -qm b");
        assertThat(checkOut(copy("app"), "HEAD~").resolve("the lib/a")).hasContent("old");
    }

    @Test
    void suggestsCommandsThatFetchWhatIsMissing() throws Exception {
        sh("app", "git commit -q --allow-empty -m b");
        sh(".", "git clone -q --depth 1 \"file://$PWD/app\" \"Ann's clone\"");
        WorkingCopy clone = copy("Ann's clone");
        sh("Ann's clone", command(catchThrowable(() -> clone.commit("HEAD~")).getMessage()));
        assertThat(checkOut(clone, "HEAD~").resolve("the lib")).isEmptyDirectory();
        sh(".", command(clone.submoduleAdvice().orElseThrow()));
        assertThat(checkOut(clone, "HEAD~").resolve("the lib/a")).hasContent("old");
    }

    @Test
    void buildsWithTheProjectsWrapperEvenIfItIsNotExecutable() throws Exception {
        for (List<String> files : List.of(List.of("build.gradle.kts", "gradlew"), List.of("pom.xml", "mvnw"))) {
            sh("app", "mkdir -p sub; touch sub/" + files.get(0) + "; echo 'echo $0; exit 7' > " + files.get(1));
            Path module = folder.resolve("app/sub");
            Build build = Build.in(module, module, Files.createTempDirectory(folder, "build"), cleanup)
                    .orElseThrow();
            assertThatThrownBy(() -> build.compile("HEAD"))
                    .hasMessage("HEAD does not build: exit code 7: " + module.resolveSibling(files.get(1)));
        }
    }

    private static String command(String advice) {
        return advice.substring(advice.indexOf("with: ") + "with: ".length());
    }

    private WorkingCopy copy(String name) throws Exception {
        return new WorkingCopy(folder.resolve(name), Files.createTempDirectory(folder, "scratch"), cleanup);
    }

    private Path checkOut(WorkingCopy copy, String revision) throws Exception {
        return copy.checkOut(
                        copy.commit(revision),
                        Files.createTempDirectory(folder, "out").resolve("project"))
                .value();
    }

    private String sh(String directory, String script) throws Exception {
        ExternalTool.Result result =
                new ExternalTool(folder.resolve(directory), GIT, "no sh").run(List.of("sh", "-c", script), cleanup);
        assertThat(result.exitCode()).as(result.text()).isZero();
        return result.text();
    }
}
