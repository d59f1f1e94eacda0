package dev.postage.report.document.format;

import static dev.postage.report.sample.Estimated.copying;
import static dev.postage.report.sample.SampleLines.tariff;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Cost;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.sample.SampleLeaks;
import dev.postage.report.sample.SampleLines;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.Report;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failure leads with what costs most, and keeps its facts on one screen. */
final class OneStoryTest {
    private static final List<String> METRICS = List.of(
            "sql.statements",
            "waits",
            "waits.micros",
            "handoffs",
            "retained.bytes",
            "bytes.direct",
            "socket.writes",
            "socket.roundtrips",
            "socket.writes.delayed",
            "locks.shared",
            "locks.instructions",
            "file.syncs",
            "http.calls");

    @Test
    void workLeadsIfItExplainsTheLock() throws Exception {
        Judged judged = copying(220_000)
                .instructions(7_000_000)
                .with("locks.instructions", 900_000)
                .after(copying(38_000).instructions(1_000_000).with("locks.instructions", 1_000));

        assertThat(headline(judged))
                .matches(".*: each message does [0-9.]+ times the work \\(about 38 µs -> 220 µs\\)\\.");
    }

    @Test
    void aLockLeadsIfTheWorkDoesNotExplainIt() throws Exception {
        Judged judged = copying(100)
                .instructions(1_100_000)
                .with("locks.instructions", 900_000)
                .after(copying(100).instructions(1_000_000).with("locks.instructions", 1_000));

        assertThat(headline(judged)).containsSubsequence("under shared locks instead of 1,000", "% more work");
    }

    @Test
    void oneMoreQueryLeadsHoweverMuchTheWorkGrew() throws Exception {
        Judged judged = copying(100)
                .instructions(7_000_000)
                .with("sql.statements", 6)
                .after(copying(100).with("sql.statements", 5));

        assertThat(headline(judged)).containsSubsequence("runs 6 SQL statements instead of 5", "times the work");
    }

    @Test
    void growthAtStartupHasItsLineAsANoticeAndAsAFailure() throws Exception {
        Cost before = tariff().atStartup(0);
        Cost now = tariff().line(7, "Curves#load", 900_000_000, 0).atStartup(900_000_000);
        Judge judge = new Judge(Optional.of(BaselineFile.of("main", List.of(before))), List.of());
        Limit cold = Limit.parse("cold.instructions<=+10%", new Origin.CommandLine(""));

        for (List<Limit> limits : List.of(List.<Limit>of(), List.of(cold))) {
            Judged judged = judge.judge(now, limits);
            assertThat(text(judged)).contains("Tariff.fee(Tariff.java:7) calls Curves.load: 900,000,000 instructions");
            assertThat(text(judged.withLines(now.lines().after(before.lines())))
                            .lines()
                            .limit(5))
                    .contains("  Tariff.fee(Tariff.java:7) now calls Curves.load: +900,000,000 instructions");
        }
    }

    @Test
    void aShortenedNameKeepsItsClassAndMethod() {
        assertThat(ShortNames.fitted("com.acme.shop.orders.CartTest.paysTwice", 20))
                .isEqualTo("CartTest.paysTwice");
        assertThat(ShortNames.fitted("Tariff.fee(Tariff.java:42)", 20)).isEqualTo("Tariff.fee:42");
        assertThat(ShortNames.fitted("Tariff.fee(Prices.kt:42)", 20)).isEqualTo("Tariff.fee(Prices.kt:42)");
        assertThat(ShortNames.fitted("a.AbstractShoppingCartTest#pays", 20)).isEqualTo("AbstractShoppingCartTest#pays");
    }

    @Test
    void anyFailureFitsAndKeepsItsFacts() throws Exception {
        assertFailuresFit(0, 6);
    }

    @Tag("ci")
    @Test
    void manyMoreFailuresFitAndKeepTheirFacts() throws Exception {
        assertFailuresFit(6, 60);
    }

    private static void assertFailuresFit(int firstSeed, int endSeed) throws Exception {
        for (int seed = firstSeed; seed < endSeed; seed++) {
            Result report = randomFailure(seed);
            for (String text : List.of(TerminalReport.render(report, false), TestOutput.render(report, false))) {
                assertThat(text.lines())
                        .as("seed %d:%n%s", seed, text)
                        .hasSizeLessThanOrEqualTo(25)
                        .allMatch(line -> line.length() <= 120)
                        .noneMatch(line -> line.matches(".*and [0-9]+ more\\.?"))
                        .anyMatch(line -> line.startsWith("  instructions ")
                                || line.contains(" instructions per message exceeds"))
                        .filteredOn(line -> line.matches(" {0,2}[A-Z].*\\."))
                        .doesNotHaveDuplicates();
                assertThat(text).as("seed %d", seed).contains("Tariff.fee(Tariff.java:");
            }
        }
    }

    private static Result randomFailure(int seed) throws Exception {
        Random random = new Random(seed);
        String name = name(random);
        String item = name(random);
        List<String> metrics =
                METRICS.stream().filter(metric -> random.nextInt(3) <= seed % 3).toList();
        SampleLines lines = tariff();
        for (int line = random.nextInt(7); line >= 0; line--) {
            lines.line(
                    50 + line, name(random) + "#" + name(random), 100_000L << random.nextInt(20), random.nextInt(900));
        }
        Cost before = tariff().cost(name, program -> with(program, metrics, item, 1));
        Cost now = lines.cost(name, program -> with(program, metrics, item, 5_000));
        Judged judged =
                new Judge(Optional.of(BaselineFile.of("main", List.of(before))), List.of()).judge(now, List.of());
        Result report = Result.of(
                new Report(List.of(random.nextBoolean() ? SampleLeaks.addedTo(judged, name(random)) : judged), false));
        List<String> notes = Stream.generate(() -> (name(random) + " ").repeat(9))
                .limit(random.nextInt(6))
                .toList();
        return random.nextBoolean()
                ? report
                : Draft.of(Draft.of(report).against(name(random)).finish())
                        .with(Differences.of(List.of(), notes))
                        .finish();
    }

    private static SampleProgram with(SampleProgram program, List<String> metrics, String item, long amount) {
        SampleProgram result = program;
        for (String metric : metrics) {
            result = result.metric(metric, amount).item(item, amount);
        }
        return result;
    }

    private static String name(Random random) {
        return "Long".repeat(1 + random.nextInt(random.nextBoolean() ? 8 : 20));
    }

    private static String headline(Judged judged) throws DocumentException {
        return text(judged).lines().findFirst().orElseThrow();
    }

    private static String text(Judged judged) throws DocumentException {
        return TerminalReport.render(
                ReportDocument.read(ReportDocument.of(Result.of(new Report(List.of(judged), false)))
                                .json())
                        .result(),
                false);
    }
}
