package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Effort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A baseline is saved anew when a change is wanted, in the sight of who wants it. */
@Tag("ci")
final class RenewalIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();

    @TempDir
    private Path folder;

    private CommandLineRun count(int blocks, String... options) throws Exception {
        List<String> words =
                new ArrayList<>(List.of("count", "--at", "1,10,20", "--delivery", Effort.class.getName() + "#handle"));
        words.addAll(List.of(options));
        words.addAll(List.of("--", "-cp", CLASSES, Effort.class.getName(), "10", Integer.toString(blocks), "{n}"));
        return CommandLineRun.start(folder, words.toArray(String[]::new));
    }

    @Test
    void showsWhyAndLeavesTheFileWithWhatIsNow() throws Exception {
        count(1, "--save-baseline", "main").ends(0);
        Path file = folder.resolve("baselines/main.txt");
        List<String> before = Files.readAllLines(file);
        assertThat(before).anyMatch(line -> line.matches("  steady \\S+ 1 32"));

        assertThat(count(2, "--renew-baseline", "main").ends(0).out())
                .containsPattern("\n  objects +1\\.0 +2\\.0 +\\+1\\.0 +\\+100\\.0 %\n")
                .contains(
                        "Of that in classes of the JDK, per message: +0.000 instructions, +0.000 objects, +0.000 bytes.")
                .containsPattern(" \\+1\\.0 +\\+32\\.0 +" + Effort.class.getName() + "\\.handle");
        List<String> now = Files.readAllLines(file);
        assertThat(now).anyMatch(line -> line.matches("  steady \\S+ 2 64"));
        // what one message costs, the run that is made of it, the method and the type
        assertThat(now.stream()
                        .filter(line -> !before.contains(line))
                        .map(line -> line.strip().replaceFirst(" .*", "")))
                .containsExactly("steady", "run", "method", "type");
        count(2, "--baseline", "main").ends(0);
    }
}
