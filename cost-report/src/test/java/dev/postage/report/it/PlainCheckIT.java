package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Archive;
import dev.postage.report.launch.programs.Napper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code postage check} does without any option. */
@Tag("ci")
final class PlainCheckIT {
    private static final String CONFIGURATION = """
            schema: 2
            messages: 100
            classPath: %s
            scenarios:
              - {name: shop, main: %s, arguments: ["%s", "{n}"], %s}
            """;

    @TempDir
    private Path folder;

    @Test
    void failsOnARareSleepAgainstTheOnlyBaseline() throws Exception {
        configure(Napper.class, "{env:NAPS}", "limits: [instructions<=+5%]");
        assertThat(check().ends(4).out()).contains("without a baseline", "--save-baseline main");
        check("--save-baseline", "release").ends(0);

        configure(Napper.class, "50", "limits: [instructions<=+5%]");
        CommandLineRun run = check().ends(3);

        assertThat(run.err()).contains("Comparing with baseline 'release'");
        assertThat(run.out()).containsPattern("waits +0.0+ +0.020 ");

        Files.copy(folder.resolve("baselines/release.txt"), folder.resolve("baselines/other.txt"));
        assertThat(check().ends(4).err()).contains("other, release", "--baseline other");
    }

    @Test
    void aBaselineStaysStrictUntilItIsSavedWithNoStrict() throws Exception {
        configure(Napper.class, "50", "limits: []");
        Path baseline = folder.resolve("baselines/main.txt");
        check("--save-baseline", "main", "--strict").ends(0);

        check("--save-baseline", "main").ends(0);
        assertThat(baseline).content().contains(" objects<=+0% ");

        check("--save-baseline", "main", "--no-strict").ends(0);
        assertThat(baseline).content().contains(" objects<=+2% ").doesNotContain("strict");
    }

    @Test
    void givesNoVerdictIfARunFindsTheMessagesOfAnEarlierOne() throws Exception {
        Files.createDirectory(folder.resolve("store"));
        configure(Archive.class, "counted", "limits: [file.writes<=0.5]");

        assertThat(check("--save-baseline", "main").ends(4).out()).contains("finds what earlier runs have stored");
        assertThat(folder.resolve("baselines/main.txt")).doesNotExist();
    }

    @Test
    void noticesRandomIdsThatAnEarlierCommandHasStored() throws Exception {
        Files.createDirectory(folder.resolve("store"));
        configure(Archive.class, "random", "limits: [file.writes<=0.5]");
        check().ends(4);

        assertThat(check().ends(4).out()).contains("-Djava.util.secureRandomSeed=true");

        configure(Archive.class, "random", "limits: [file.writes<=0.5], jvm: [-Djava.util.secureRandomSeed=true]");
        assertThat(check().ends(3).out()).containsPattern("file.writes +1.0 ");
    }

    private void configure(Class<?> main, String argument, String keys) throws IOException {
        Path classes = Path.of("target", "test-classes").toAbsolutePath();
        Files.writeString(
                folder.resolve("postage.yaml"), CONFIGURATION.formatted(classes, main.getName(), argument, keys));
    }

    private CommandLineRun check(String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of("check", "--no-lines"));
        words.addAll(List.of(options));
        // for an argument that stands for the code, which a baseline must not record as input
        return CommandLineRun.of(folder, Map.of("NAPS", "0"), console -> console.execute(words.toArray(String[]::new)));
    }
}
