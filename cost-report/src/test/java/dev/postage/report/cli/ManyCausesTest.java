package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.LargeSuite.Shape;
import dev.postage.report.document.format.MarkdownReport;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.result.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reports on hundreds of causes. */
final class ManyCausesTest {
    private static final int SIZE = 200;

    @TempDir
    Path folder;

    @Test
    void showsTheWorstFewCausesAndCountsTheOthers() throws Exception {
        String out = read(Shape.CAUSES, 3);

        assertFits(out, 35);
        assertThat(out.lines().filter(line -> line.contains("has changed")))
                .hasSize(5)
                .first()
                .asString()
                .startsWith("shop.C9.m19");
        assertThat(out).contains("\nand 195 more causes\n", "200 fail");
    }

    @Test
    void keepsTheWorstChangedMethodsBesideManyCauses() throws Exception {
        String out = TerminalReport.render(
                new LargeSuite(folder, Shape.CAUSES, SIZE).write().compare(""), false);

        assertFits(out, 29);
        assertThat(out).containsPattern("\nchanged method .*\n(C\\d+\\.m\\d+\\S+ .* 100 -> 900 .* FAIL\n){2}");
    }

    @Test
    void verboseShowsEveryCause() throws Exception {
        assertThat(read(Shape.CAUSES, 3, "--verbose").lines().filter(line -> line.contains("has changed")))
                .hasSize(SIZE);
    }

    @Test
    void showsTheLargestNoticesFirst() throws Exception {
        String out = read(Shape.NOTICES, 0);

        assertFits(out, 25);
        assertThat(out).contains("the build\nshop.C9.m19", "\nand 196 more changes\n");
    }

    @Test
    void blamesTheMethodThatAllFailingTestsRun() throws Exception {
        String out = read(Shape.ONE_CAUSE, 3);

        assertFits(out, 25);
        assertThat(out).contains("shop.Shared.m0(Shared.java:1) has changed, and 200 tests that use it cost more");
    }

    @ParameterizedTest
    @EnumSource(names = {"CAUSES", "SHARED"})
    void theDetailsHaveEveryAcceptLine(Shape shape) throws Exception {
        LargeSuite suite = new LargeSuite(folder, shape, SIZE).write();
        Result failed = suite.compare("");
        String details = TerminalReport.render(failed, false, new Verbosity(true, false));

        assertFits(TerminalReport.render(failed, false), 29);
        assertThat(TerminalReport.render(failed, false)).containsPattern("%\nand [0-9]+ more lines\n");
        assertFits(details, Integer.MAX_VALUE);
        Result accepted = suite.compare(details);
        assertThat(accepted.exitCode()).isZero();
        assertFits(TerminalReport.render(accepted, false), 25);
    }

    @Tag("ci")
    @Test
    void aCommentKeepsItsFailuresAndSomeAcceptLines() throws Exception {
        String comment = MarkdownReport.render(
                new LargeSuite(folder, Shape.CAUSES, 1_000).write().compare(""));

        assertThat(comment)
                .hasSizeLessThan(MarkdownReport.MOST_BYTES)
                .contains("shop.C49.m19", "\nand 995 more causes\n", "\nPostage-Accept: shop.C0#m0, #m1, ");
    }

    private String read(Shape shape, int exitCode, String... options) throws IOException {
        new LargeSuite(folder, shape, SIZE).write();
        TestConsole console = new TestConsole(folder, Map.of());
        assertThat(console.execute(
                        Stream.concat(Stream.of("read", "--baseline", "main", "after.counts"), Stream.of(options))
                                .toArray(String[]::new)))
                .isEqualTo(exitCode);
        return console.rawOut();
    }

    private static void assertFits(String text, int lines) {
        assertThat(text.lines()).as("%s", text).hasSizeLessThanOrEqualTo(lines).allMatch(line -> line.length() <= 120);
    }
}
