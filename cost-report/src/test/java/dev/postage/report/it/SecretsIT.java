package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Confidant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A secret that is passed in every way appears in no output and no file. */
@Tag("ci")
final class SecretsIT {
    private static final String SECRET = "madeup";
    private static final String NAME = Confidant.class.getName();
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();
    private static final String RUNS = " --at 4,8 --delivery " + NAME + "#handle";

    @TempDir
    private Path folder;

    @TempDir
    private Path inputs;

    private int rotations;

    @Test
    void noCommandRevealsIt() throws Exception {
        run("count --no-lines --save-baseline main --json saved.json" + RUNS).ends(0);
        assertThat(folder.resolve("baselines/main.txt"))
                .content()
                .contains("item sql.statements 1 select ? from orders\n", "-Dcolour=*** ", "-Dcache=true");
        run("count --baseline main --verbose --markdown comment.md" + RUNS).ends(0);
        assertThat(run("count --json failed.json" + RUNS, "fail").ends(1).err())
                .contains("IllegalStateException: [***, ***, ***, ***]");
        assertThat(folder.resolve("failed.json"))
                .content()
                .contains("IllegalStateException")
                .doesNotContain("[***");
        run("init" + RUNS).ends(0);
        run("profile 2000 -o profile.jfr").ends(0);
        CommandLineRun.of(folder, "merge", "saved.json", "failed.json", "-o", "report.html")
                .ends(1);

        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile))
                    .contains(
                            folder.resolve("report.html"),
                            folder.resolve("postage.yaml"),
                            folder.resolve("profile.jfr"))
                    .noneMatch(SecretsIT::revealsSecret);
        }
    }

    /** Each command gets other secrets. */
    private CommandLineRun run(String command, String... arguments) throws IOException {
        String secret = SECRET + ++rotations;
        Path input = Files.writeString(inputs.resolve("input"), secret + "a\n");
        Path options = Files.writeString(inputs.resolve("options"), "-Dfiled=" + secret + "b");
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of(
                "--stdin",
                input.toString(),
                "--env=TILL",
                "--env=SHOP=" + secret + "c",
                "--env=JAVA_TOOL_OPTIONS=-Dtool=" + secret + "d",
                "--env=JDK_JAVA_OPTIONS=-Dlauncher=" + secret + "e",
                "--",
                "@" + options,
                "-Dcolour=" + secret + "f",
                "-Dphrase=two words -D" + secret,
                "-Dcache=true",
                "-Durl=jdbc:none://ann:" + secret + "g@db.invalid/shop?k=" + secret + "h",
                "-XX:HeapDumpPath=" + secret + "i"));
        words.addAll(List.of("-cp", CLASSES, NAME, secret + "j", "{n}"));
        words.addAll(List.of(arguments));
        CommandLineRun run = CommandLineRun.of(
                folder, Map.of("TILL", secret + "k"), console -> console.execute(words.toArray(String[]::new)));
        assertThat(run.out() + run.err()).doesNotContain(SECRET);
        return run;
    }

    private static boolean revealsSecret(Path file) {
        return Assertions.contentOf(file.toFile(), StandardCharsets.ISO_8859_1).contains(SECRET);
    }
}
