package dev.postage.report.document.section.scenario;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.suite.TestedLines;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Listings;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.diagnosis.LineSections;
import dev.postage.report.document.section.table.ServiceRows;
import dev.postage.report.document.text.CompiledNotes;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.Savings;
import dev.postage.report.files.SourceText;
import dev.postage.report.result.Measured;
import dev.postage.report.result.MethodLines;
import dev.postage.report.result.Result;
import dev.postage.report.result.SourceLines;
import dev.postage.report.result.SuiteLineCosts;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.verdict.Culprits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The methods that matter, with each line's cost, growth and advice beside its source. It is for the HTML page. */
public final class SourceSection {

    private static final int OPEN_SCENARIOS = 3;

    private final Result report;
    private final Optional<Function<String, List<SourceText>>> files;

    /**
     * What the methods of a scenario or suite have in common.
     *
     * @param messages what the counts are divided by
     * @param order the lines as the terminal lists them
     */
    private record Subject(
            Counts total,
            long messages,
            List<Metric> metrics,
            List<Waste> advice,
            Culprits culprits,
            List<LineCost> order,
            Optional<Measured> scenario) {}

    /** @param files looks up source files by name; empty to leave their text out */
    public SourceSection(Result report, Optional<Function<String, List<SourceText>>> files) {
        this.report = report;
        this.files = files;
    }

    /** A result without the lines of whole methods gets a table of its most expensive ones. */
    public Section section() {
        List<TestedLineSections> suites = TestedLineSections.of(report);
        return report.measured().isEmpty() && !suites.isEmpty() ? ofSuites(suites) : ofScenarios();
    }

    private Section ofSuites(List<TestedLineSections> suites) {
        Content content = new Content();
        for (int i = 0; i < suites.size(); i++) {
            SuiteLineCosts lines = suites.get(i).lines();
            Subject subject = new Subject(
                    new Counts(lines.instructions(), 0, 0),
                    1,
                    List.of(Metric.INSTRUCTIONS, Metric.BLOCKS),
                    lines.advice(),
                    Culprits.NONE,
                    suites.get(i).inOrder(/* all= */ false).stream()
                            .map(TestedLines.Line::cost)
                            .toList(),
                    Optional.empty());
            content.add(listings("source-" + i, subject, lines.methods()));
        }
        return content.explanation(
                        "A line's cost is its total in all tests, with the JDK and library code that it calls."
                                + " A method's own instructions are shown on its first line." + omission())
                .toSection("In the source", Tone.STRONG, Prominence.LEAD);
    }

    private String omission() {
        return files.isEmpty() ? " The source text was left out of this page." : "";
    }

    private Listings listings(String id, Subject subject, List<MethodLines> methods) {
        List<Listings.Listing> listings = IntStream.range(0, methods.size())
                .mapToObj(at -> listing(id + "-" + at, subject, methods.get(at)))
                .toList();
        List<String> order = subject.order().stream()
                .flatMap(line -> IntStream.range(0, methods.size())
                        .filter(at -> methods.get(at).has(line))
                        .mapToObj(at -> listings.get(at).idOf(line.line())))
                .toList();
        return new Listings(listings, order);
    }

    private Section ofScenarios() {
        Prominence prominence = report.differences().isEmpty() ? Prominence.LEAD : Prominence.DETAIL;
        List<Measured> scenarios = report.measured().stream()
                .filter(each ->
                        each.sourceLines().isPresent() && !lines(each).methods().isEmpty())
                .filter(each -> !ServiceRows.sumsUpRows(report, each)
                        || !each.culprits().lines().isEmpty())
                .sorted(Comparator.comparing(
                                (Measured each) -> each.culprits().lines().isEmpty())
                        .thenComparingInt(each -> -lines(each).advice().size()))
                .toList();
        if (scenarios.isEmpty()) {
            Section table = new ExpensiveLines(report).forPage(prominence);
            return table.content().isEmpty() ? whyNone() : table;
        }
        Content content = new Content();
        ExpensiveLines expensive = new ExpensiveLines(report);
        for (int i = 0; i < scenarios.size(); i++) {
            Measured scenario = scenarios.get(i);
            String id = "source-" + i;
            Subject subject = new Subject(
                    ExpensiveLines.total(scenario),
                    scenario.messages(),
                    List.of(Metric.values()),
                    lines(scenario).advice(),
                    scenario.culprits(),
                    Stream.concat(scenario.culprits().lines().stream(), expensive.inOrder(scenario).stream())
                            .toList(),
                    Optional.of(scenario));
            Listings listings = listings(id, subject, lines(scenario).methods());
            String name = scenario.name() + ": "
                    + Numbers.cost(scenario.steady().of(Metric.INSTRUCTIONS)) + " instructions per message";
            content.add(new Block.Details(id, name, i < OPEN_SCENARIOS, List.of(listings)));
        }
        return content.explanation(
                        "A line's cost is per message. It includes the JDK and library code that the line calls,"
                                + " but not your other lines."
                                + omission())
                .toSection(ExpensiveLines.TITLE, Tone.STRONG, prominence);
    }

    private Section whyNone() {
        Content content = new Content();
        report.measured().stream()
                .filter(each -> report.differences().isEmpty() && !each.comesFromTest())
                .map(each -> each.sourceLines()
                        .map(LineSections::whyNone)
                        .orElse(Optional.of("This result has no source lines. To see them, measure with --lines.")))
                .flatMap(Optional::stream)
                .distinct()
                .forEach(content::paragraph);
        return content.toSection(ExpensiveLines.TITLE, Tone.STRONG, Prominence.FINDING);
    }

    private static SourceLines lines(Measured scenario) {
        return scenario.sourceLines().orElseThrow();
    }

    private Listings.Listing listing(String id, Subject subject, MethodLines method) {
        List<SourceText> candidates =
                files.map(named -> named.apply(method.file())).orElse(List.of());
        Optional<SourceText> text = method.source()
                .digest()
                .flatMap(digest -> candidates.stream()
                        .filter(each -> each.digest().equals(digest))
                        .findFirst());
        String missing = method.source()
                .problem()
                .orElse(method.file()
                        + (candidates.isEmpty()
                                ? " was not found among the files that Git tracks. Write the report in its repository."
                                : " has changed since the measurement. Measure again, or check out that version."));
        Stream<Integer> executed = method.lines().stream().map(MethodLines.Line::line);
        Map<Integer, Listings.Row> rows = MethodExcerpt.rows(method.className(), method.method(), executed, text);
        for (MethodLines.Line line : method.lines()) {
            Optional<String> code = MethodExcerpt.code(rows, line.line());
            // Kotlin numbers some inlined code beyond the end of the file
            String own = text.isPresent() && code.isEmpty() ? "inlined code" : "its own instructions";
            Predicate<LineCost> here = other -> method.has(other) && other.line() == line.line();
            String description = loopAt(subject, here).orElse(line.description().isEmpty() ? own : line.description())
                    + shareOfTime(subject, here);
            long percent = Math.max(0, ExpensiveLines.percent(line.counts(), subject.total(), Metric.INSTRUCTIONS));
            List<Cell> numbers = subject.metrics().stream()
                    .map(metric -> cell(metric, line, subject.messages()))
                    .toList();
            List<Text> notes = notes(subject, here, line.counts());
            subject.scenario()
                    .flatMap(scenario -> CompiledNotes.ofLine(scenario, method.className(), line.line(), line.counts()))
                    .ifPresent(left -> notes.add(Text.of("After compilation, this line allocates " + left + ".")
                            .in(Tone.FAINT)));
            rows.put(line.line(), new Listings.Row(line.line(), code, description, percent, numbers, notes));
        }
        return new Listings.Listing(
                method.className(),
                id,
                SourceIndex.title(method.className(), method.method()),
                new Listings.Source(
                        text.map(SourceText::path).orElse(method.file()),
                        text.isPresent() || files.isEmpty() ? "" : "The source is not shown: " + missing),
                subject.metrics().stream().map(MetricWords::scaledName).toList(),
                List.copyOf(rows.values()));
    }

    /** Describes the loop on a line. A loop costs little itself, so it is described by the line that pays for it. */
    private static Optional<String> loopAt(Subject subject, Predicate<LineCost> here) {
        return subject.advice().stream()
                .map(Waste::line)
                .filter(here)
                .flatMap(loop -> loop.mostlyAt().stream())
                .findFirst()
                .map(payer -> "repeats " + payer.file() + ":" + payer.line());
    }

    /** Explains why a line with few instructions is listed before others. Culprits only have their growth. */
    private static String shareOfTime(Subject subject, Predicate<LineCost> here) {
        return subject.order().stream()
                .skip(subject.culprits().lines().size())
                .filter(here)
                .findFirst()
                .map(line -> ExpensiveLines.shareOfTime(line, subject.total()))
                .orElse("");
    }

    private static Cell cell(Metric metric, MethodLines.Line line, long messages) {
        long cost = metric.of(line.counts());
        long growth = line.growth().map(metric::of).orElse(0L);
        Cell cell = Cell.number(cost <= 0 ? "" : perMessage(cost, messages));
        return growth == 0
                ? cell
                : cell.withNote(Text.of((growth > 0 ? "+" : "") + perMessage(growth, messages))
                        .in(growth > 0 ? Tone.BAD : Tone.GOOD));
    }

    private static String perMessage(long total, long messages) {
        return Numbers.brief(new Amount(total, messages));
    }

    private static List<Text> notes(Subject subject, Predicate<LineCost> here, Counts cost) {
        List<Text> notes = new ArrayList<>();
        Culprits culprits = subject.culprits();
        if (culprits.compared() && !culprits.cold() && culprits.lines().stream().anyMatch(here)) {
            notes.add(
                    Text.of("This line adds to the growth that broke a limit.").in(Tone.BAD));
        }
        subject.advice().stream()
                .filter(waste -> here.test(waste.line()) || here.test(waste.payer()))
                .forEach(waste -> notes.add(Text.of(String.join(" ", Savings.sentences(waste, cost, subject.total())))
                        .in(Tone.WARNING)));
        return notes;
    }
}
