package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.HtmlReport;
import dev.postage.report.document.format.MarkdownReport;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.result.ChangedCode;
import dev.postage.report.result.HotMethod;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.Waiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the cases in the tables {@code *verdicts.txt}, from the builds to the report. */
final class VerdictTableTest {
    private static final Path TABLES = Path.of("src/test/resources/suite");

    /** Begins the names of the tables whose base is a saved baseline. */
    private static final String SAVED = "saved-";

    private static final Pattern KEY = Pattern.compile(
            "(base|now|mixed|reversed)( again| narrow| plain| seeded)?|code|change|hot|options|limit|accept|jar|outside|module"
                    + "|files|broken|cached|verdict|rule|needs|waiver|opens|says|never says|saves|then runs");

    private static final Pattern OPTIONS = Pattern.compile("( ?(strict|require-checked|rerun|save|in-place))*");

    private static final Map<ExitCode, String> OPENINGS = Map.of(
            ExitCode.WITHIN_LIMITS, "Passed|Nothing compared: ",
            ExitCode.LIMIT_BREACHED, "Failed: ",
            ExitCode.NOT_COMPARABLE, "No verdict: ",
            ExitCode.FAILED, "Error in ");

    private static final Map<String, String> SIGNS =
            Map.of("pass", "\u2705", "neutral", "\u2139\ufe0f", "warning", "\u26a0\ufe0f", "failure", "\u274c");

    @TempDir
    Path folder;

    static Stream<Arguments> cases() throws IOException {
        return casesInTables(name -> !name.startsWith(SAVED));
    }

    static Stream<Arguments> savedBaselines() throws IOException {
        return casesInTables(name -> name.startsWith(SAVED));
    }

    private static Stream<Arguments> casesInTables(Predicate<String> names) throws IOException {
        List<Arguments> cases = new ArrayList<>();
        try (Stream<Path> files = Files.list(TABLES)) {
            for (String name :
                    files.map(file -> file.getFileName().toString()).sorted().toList()) {
                if (name.endsWith("verdicts.txt") && names.test(name)) {
                    casesIn(name).forEach(cases::add);
                }
            }
        }
        return cases.stream();
    }

    private static Stream<Arguments> casesIn(String table) throws IOException {
        return Stream.of(Files.readString(TABLES.resolve(table))
                        .replaceAll("(?m)^#.*", "")
                        .strip()
                        .split("\\R{2,}", 0))
                .map(paragraph -> paragraph.lines().toList())
                .map(lines -> Arguments.of(
                        lines.get(0),
                        lines.stream()
                                .skip(1)
                                .map(line -> line.strip().split(" {2,}", 2))
                                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]))));
    }

    @Test
    void aMisspeltKeyFails() {
        assertThatThrownBy(() -> decides("", Map.of("base", "a=1", "now", "a=1", "verdict", "exit 0", "sais", "pass")))
                .hasMessageContaining("sais");
        assertThatThrownBy(() -> decides("", Map.of("base", "a=1", "now", "a=1 edietd", "verdict", "exit 0")))
                .hasMessageContaining("edietd");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void decides(String story, Map<String, String> script) throws Exception {
        ScriptedBuilds builds = new ScriptedBuilds(folder, script);

        assertReport(story, script, builds.compare());
        if (script.containsKey("then runs")) {
            assertThat(builds.runs.isEmpty() ? "nothing" : String.join(", ", builds.runs))
                    .as(story)
                    .isEqualTo(script.get("then runs"));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("savedBaselines")
    void decidesWithASavedBaseline(String story, Map<String, String> script) throws Exception {
        ScriptedBuilds builds = new ScriptedBuilds(folder, script);

        assertReport(story, script, builds.checkAgainstSaved());
        if (script.containsKey("saves")) {
            assertThat(builds.savedBaseline()).content().contains(script.get("saves"));
        }
    }

    private static void assertReport(String story, Map<String, String> script, Result result) throws Exception {
        assertThat(script.keySet()).as(story).allMatch(KEY.asMatchPredicate());
        assertThat(script.getOrDefault("options", "")).as(story).matches(OPTIONS);
        Result report = ReportDocument.read(ReportDocument.of(result).json()).result();
        String screen = TerminalReport.render(report, false);

        assertThat(verdictOf(report)).as("%s%n%s", story, screen).isEqualTo(script.get("verdict"));
        assertThat(rulesOf(report)).as(story).isEqualTo(script.getOrDefault("rule", ""));
        assertThat(screen).as(story).matches("(?s)(" + OPENINGS.get(report.outcome()) + ").*");
        if (screen.contains("You can merge, with nothing to do.")) {
            assertThat(screen.lines()).as("%s%n%s", story, screen).hasSizeLessThanOrEqualTo(6);
        }
        if (script.containsKey("opens")) {
            assertOpening(script.get("opens").split(" \\| ", 2), report, screen);
        }
        if (script.containsKey("waiver")) {
            assertThat(report.suites().get(0).limits())
                    .as(story)
                    .anyMatch(check -> check.isWaivedBy(Waiver.valueOf(script.get("waiver"))));
        }
        if (script.containsKey("says")) {
            assertThat(screen.replaceAll("\\s+", " "))
                    .contains(script.get("says").split(" \\| ", 0));
        }
        if (script.containsKey("never says")) {
            assertThat(screen).doesNotContain(script.get("never says").split(" \\| ", 0));
        }
    }

    private static void assertOpening(String[] signAndText, Result report, String screen) {
        String verdict = signAndText[1].split("\\. ", 2)[0];
        assertThat(screen.replaceAll("\\s+", " ")).startsWith(signAndText[1]);
        assertThat(MarkdownReport.render(report).replace("`", ""))
                .startsWith("### " + SIGNS.get(signAndText[0]) + " " + verdict + "\n");
        assertThat(HtmlReport.render(report, List.of(), Optional.empty()).replaceAll("</?(code|span|wbr)[^>]*>", ""))
                .contains("<h1>" + verdict + "</h1>");
    }

    private static String rulesOf(Result report) {
        TestSuite suite = report.suites().get(0);
        return Stream.of(
                        suite.tests().stream().flatMap(test -> test.rule().stream()),
                        hotCosts(report).flatMap(cost -> cost.rule().stream()),
                        suite.checked().missing().gapRules().stream())
                .flatMap(rules -> rules)
                .filter(rule -> !rule.equals(Rule.LIMITS))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static String verdictOf(Result report) {
        TestSuite suite = report.suites().get(0);
        return Stream.of(
                        Stream.of("exit " + report.exitCode()),
                        hotCosts(report).filter(HotMethod.Cost::fails).map(VerdictTableTest::describe),
                        suite.causes().stream()
                                .map(cause -> describe(cause, suite))
                                .sorted(),
                        suite.notices().stream().map(cause -> "notice " + describe(cause, suite)))
                .flatMap(part -> part)
                .collect(Collectors.joining("; "));
    }

    private static String describe(TestSuite.Cause cause, TestSuite suite) {
        List<String> tests =
                cause.tests().stream().map(TestSuite.TestName::name).sorted().toList();
        return nameOf(cause.code()) + (cause.indirect().isPresent() ? "?" : "")
                + suite.tests().stream()
                        .filter(test -> tests.contains(test.name()))
                        .flatMap(test -> test.contributors().stream())
                        .filter(code -> !code.equals(cause.code()))
                        .map(code -> " and " + nameOf(code))
                        .distinct()
                        .collect(Collectors.joining())
                + " in " + String.join(" ", tests).replaceAll("[$.]\\S+", "").toLowerCase(Locale.ROOT);
    }

    private static Stream<HotMethod.Cost> hotCosts(Result report) {
        return report.findings(HotMethod.class).stream().flatMap(method -> method.costs().stream());
    }

    private static String describe(HotMethod.Cost cost) {
        HotMethod.Cause cause = cost.cause().orElseThrow();
        return "hot " + nameOf(cause.code()) + (cause.measured() ? "" : "?") + " in "
                + cost.in().replaceAll("[$.]\\S+", "").toLowerCase(Locale.ROOT);
    }

    private static String nameOf(ChangedCode code) {
        return code.method().orElse(code.className());
    }
}
