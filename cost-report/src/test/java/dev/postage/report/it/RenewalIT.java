package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Effort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A baseline is saved anew when a change is wanted, in the sight of who wants it. */
@Tag("ci")
final class RenewalIT {
    @TempDir
    private Path folder;

    private Measurement count(int objects, String option) throws Exception {
        return new Efforts(folder).count("1,4,8", "10", objects, "--delivery", Efforts.POINT, option, "main");
    }

    @Test
    void showsWhyAndLeavesTheFileWithWhatIsNow() throws Exception {
        count(1, "--save-baseline").ends(0);
        Path file = folder.resolve("baselines/main.txt");
        List<String> before = Files.readAllLines(file);
        assertThat(before).anyMatch(line -> line.matches("  steady \\S+ 1 32"));

        Measurement heavier = count(2, "--save-baseline");
        assertThat(heavier.ends(0).out())
                .containsPattern("\n  objects +1\\.0 +2\\.0 +\\+1\\.0 +\\+100\\.0 %\n")
                .contains("Share of JDK classes in the change, per message: +0 instructions, +0 objects, +0 bytes.")
                .containsPattern(" \\+1\\.0 +\\+32\\.0 +\\+[0-9.]+ ns +" + Effort.class.getName() + "\\.handle");
        List<String> now = Files.readAllLines(file);
        assertThat(now).anyMatch(line -> line.matches("  steady \\S+ 2 64"));
        // what one message costs, the run that is made of it, its work, the method and the type
        assertThat(now.stream()
                        .filter(line -> !before.contains(line))
                        .map(line -> line.strip().replaceFirst(" .*", "")))
                .containsExactly("steady", "run", "work", "method", "type");
        heavier.judged(folder, "--baseline", "main").ends(0);
    }
}
