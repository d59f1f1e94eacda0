package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that no configuration knows: each command takes them as {@code count} does. */
@Tag("ci")
final class ProgramIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();
    private static final String MESSAGES = Messages.class.getName();

    @TempDir
    private Path folder;

    private CommandLineRun run(List<String> options, String... program) throws Exception {
        List<String> words = new ArrayList<>(options);
        words.addAll(List.of("--", "-cp", CLASSES));
        words.addAll(List.of(program));
        return CommandLineRun.of(folder, words.toArray(String[]::new));
    }

    @Test
    void drawsAFlameGraphOfAProgram() throws Exception {
        List<String> options = List.of(
                "flame",
                "--at",
                "1,10,20",
                "--delivery",
                MESSAGES + "#handle",
                "--metric",
                "blocks",
                "-o",
                "it.collapsed");
        CommandLineRun run = run(options, MESSAGES, "plain", "{n}").ends(0);
        assertThat(run.err()).isEqualTo("Wrote it.collapsed\n");
        assertThat(Files.readAllLines(folder.resolve("it.collapsed")))
                .singleElement()
                .satisfies(path -> assertThat(path)
                        .startsWith(MESSAGES + ".main(String[]);")
                        .endsWith(MESSAGES + ".handle(int);new_byte[] 10"));
    }

    @Test
    void writesAPageForAProgramAndChecksItsLimits() throws Exception {
        List<String> options =
                List.of("report", "--at", "12,24", "--limit", "*:blocks<=0", "--delivery", MESSAGES + "#handle");
        assertThat(run(options, MESSAGES, "plain", "{n}").ends(3).out()).containsOnlyOnce("  --limit\n");
        assertThat(folder.resolve("report.html")).content().contains("<h1>Failed in ", MESSAGES);
    }

    @Test
    void aClassWithoutItsPackageIsAnsweredWithItsFullName() throws Exception {
        for (String option : List.of("inside", "delivery")) {
            assertThat(run(List.of("count", "--" + option, "Messages#handle"), MESSAGES, "plain", "{n}")
                            .ends(1)
                            .out())
                    .contains(option + " 'Messages#handle' matches nothing", "write '" + MESSAGES + "#handle'\n");
        }
    }

    @Test
    void aMisspeltMethodBesideARightOneIsNamed() throws Exception {
        List<String> options = List.of(
                "count",
                "--varies",
                "--at",
                "10,20",
                "--inside",
                MESSAGES + "#handle",
                "--inside",
                MESSAGES + "#handleMor");
        assertThat(run(options, MESSAGES, "heavier", "{n}").ends(0).err())
                .containsOnlyOnce("may count too little")
                .contains(
                        "inside '" + MESSAGES + "#handleMor' matches nothing", "write '" + MESSAGES + "#handleMore'\n");
    }

    @Test
    void suggestsLackOfMemoryIfTheProgramWasKilled() throws Exception {
        assertThat(run(List.of("count"), MESSAGES, "killed", "{n}").ends(1).out())
                .contains("was killed (exit code 137), probably because the system ran out of memory");
    }
}
