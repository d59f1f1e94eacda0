package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.sample.Sources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default gate fails if far more data goes through intrinsics, although the instructions stay the same. */
@Tag("ci")
final class SuiteIntrinsicsGateIT {
    @TempDir
    private static Path folder;

    @BeforeAll
    static void countBeforeAndAfterTheEdits() throws Exception {
        String source = Files.readString(Path.of("src/test/resources/suite/program/Pages.java.txt"));
        count("old", source);
        CommandLineRun.of(folder, "read", "old.counts", "--save-baseline", "old")
                .ends(0);
        count(
                "new",
                source.replace("1024", "PAGE.length")
                        .replace("'a'", "'z'")
                        .replaceFirst("for .*", "TEXT.indexOf('z');")
                        .replace("new Object()", "new Table()"));
    }

    private static void count(String name, String source) throws Exception {
        Sources.compile(folder.resolve(name), "", Map.of("Pages", source));
        String tests = Stream.of("sumsUp", "digests", "compares", "searches", "dropsItsLoop", "loadsAClass")
                .map(test -> "test=Pages#" + test)
                .collect(Collectors.joining(","));
        SuiteJvm.run(folder, name, tests, List.of("-cp", name, "Pages"));
    }

    @Test
    void moreDataFailsAtItsLineUnlessItReplacesALoopOrIsOneTimeWork() throws Exception {
        String report = CommandLineRun.of(folder, "read", "new.counts", "--baseline", "old", "--all")
                .ends(3)
                .out();

        assertThat(report.replaceAll(" +", " "))
                .contains("Pages.java:13", "Pages.sumsUp bytes.processed 1,024.0 102,400.0")
                .contains("Pages.java:17", "Pages.digests bytes.processed 1,024.0 102,400.0")
                .contains("Pages.java:21", "Pages.compares bytes.processed 1,024.0 102,400.0")
                .contains("Pages.java:25", "Pages.searches bytes.processed 1.0 102,400.0")
                .doesNotContain("Pages.java:29", "Pages.loadsAClass bytes.processed");
    }

    @Test
    void aBaselineWithoutTheMetricGivesNoVerdict() throws Exception {
        String current = Files.readString(folder.resolve("baselines/old.tests"));
        Files.writeString(
                folder.resolve("baselines/earlier.tests"),
                current.replaceAll("( \\| metric)? bytes\\.processed( \\d+)?", ""));

        assertThat(CommandLineRun.of(folder, "read", "new.counts", "--baseline", "earlier")
                        .ends(4)
                        .out())
                .contains("lacks some metrics");
    }
}
