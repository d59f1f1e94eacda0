package dev.postage.report.document.section.scenario;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Noun;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.diagnosis.LineSections;
import dev.postage.report.document.section.table.ServiceRows;
import dev.postage.report.document.text.CompiledNotes;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.document.text.LineFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.Savings;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.SourceLines;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers "where does it go?" with the user's most expensive lines, and says which of them are waste. */
public final class ExpensiveLines {
    static final String TITLE = "Your most expensive lines";
    private static final int MAX_PER_SCENARIO = 6;
    private static final long MIN_PERCENT = 2;
    private static final long NOTABLE_PERCENT = 10;

    /** What is left of 120 columns after the indent and the widest share. */
    private static final int ADVICE_WIDTH = 111;

    private final Result report;
    private final MetricId rankedBy;
    private final List<Measured> scenarios;

    /**
     * All lines worth showing: first those with advice, by what it saves, then the top line of each scenario, and so
     * on.
     */
    private final List<Entry> entries = new ArrayList<>();

    /** @param rank the position among the lines of its scenario, from 0 */
    private record Entry(Measured scenario, LineCost line, int rank, List<Waste> advice) {
        long share(MetricId metric) {
            return percent(scenario, line, metric);
        }

        /** Whether it has advice that would hold for other messages too. */
        boolean hasFirmAdvice() {
            return advice.stream().anyMatch(waste -> !waste.needsEqualMessages());
        }

        long saving() {
            return advice.stream()
                    .filter(waste -> !waste.needsEqualMessages())
                    .mapToLong(waste -> Savings.share(waste, total(scenario)))
                    .sum();
        }

        /** A copy without the advice that has been given already. It adds its own to that. */
        Entry withNewAdvice(Set<List<String>> given) {
            List<Waste> fresh = new ArrayList<>();
            for (Waste waste : advice) {
                String payer = waste.payer().position();
                if (given.add(List.of(waste.rule(), waste.remedy(), waste.line().position(), payer))) {
                    fresh.add(waste);
                }
            }
            return new Entry(scenario, line, rank, fresh);
        }

        /** Where its cost goes in a library, unless the advice says that, and then the advice. */
        Stream<List<String>> remarks() {
            Stream<List<String>> library = advice.isEmpty()
                    ? line.callees().stream().map(method -> List.of("Most of that is in " + method + "."))
                    : Stream.empty();
            return Stream.concat(
                    library, advice.stream().map(waste -> Savings.sentences(waste, line.counts(), total(scenario))));
        }

        String mainCost() {
            return LineFormatter.mainCost(line)
                    + shareOfTime(line, total(scenario))
                    + CompiledNotes.afterLine(scenario, line);
        }
    }

    public ExpensiveLines(Result report) {
        this(report, Metric.INSTRUCTIONS);
    }

    /** @param rankedBy with any metric but instructions, the lines are in its order, whatever their advice saves */
    public ExpensiveLines(Result report, MetricId rankedBy) {
        this.report = report;
        this.rankedBy = rankedBy;
        scenarios = report.measured().stream()
                .filter(each -> each.sourceLines().isPresent() && !ServiceRows.sumsUpRows(report, each))
                .toList();
        // several endpoints may share one line, whose advice is given where it costs most
        Set<List<String>> advised = new HashSet<>();
        scenarios.stream()
                .flatMap(this::entries)
                .sorted(Comparator.comparingLong(
                        entry -> -entry.line.counts().instructions() / entry.scenario.messages()))
                .forEachOrdered(entry -> entries.add(entry.withNewAdvice(advised)));
        entries.removeIf(entry -> entry.advice.isEmpty()
                && entry.rank > 0
                && (entry.rank >= MAX_PER_SCENARIO || weight(entry.scenario, entry.line) < MIN_PERCENT));
        entries.sort(Comparator.comparing((Entry entry) -> !leads(entry))
                .thenComparingLong(entry -> leads(entry) ? -entry.saving() : 0)
                .thenComparingInt(Entry::rank));
    }

    /** Whether a line's advice takes it ahead of more expensive lines. */
    private boolean leads(Entry entry) {
        return rankedBy == Metric.INSTRUCTIONS && entry.hasFirmAdvice();
    }

    private Stream<Entry> entries(Measured scenario) {
        SourceLines all = scenario.sourceLines().orElseThrow();
        List<LineCost> lines = all.costliest().stream()
                .sorted(Comparator.comparingLong(line -> -weight(scenario, line)))
                .toList();
        List<Entry> entries = new ArrayList<>();
        for (LineCost line : lines) {
            List<Waste> advice = all.advice().stream()
                    .filter(waste -> waste.payer().position().equals(line.position()))
                    .toList();
            entries.add(new Entry(scenario, line, entries.size(), advice));
        }
        return entries.stream();
    }

    /** The totals that the counts of lines are a part of. */
    static Counts total(Measured scenario) {
        return scenario.metrics().stream()
                .map(metric -> metric.counts(scenario.steady().of(metric).difference()))
                .reduce(Counts.ZERO, Counts::plus);
    }

    private long weight(Measured scenario, LineCost line) {
        if (rankedBy != Metric.INSTRUCTIONS) {
            return percent(scenario, line, rankedBy);
        }
        return Math.max(percent(scenario, line, Metric.INSTRUCTIONS), percent(scenario, line, MetricId.time()));
    }

    /** A remark for a line that takes time with few instructions, as I/O and native code do; otherwise empty. */
    static String shareOfTime(LineCost line, Counts total) {
        long time = percent(line.counts(), total, MetricId.time());
        long instructions = percent(line.counts(), total, Metric.INSTRUCTIONS);
        // below 1 % of the instructions, only its time explains why the line is listed
        boolean slow = time >= (instructions == 0 ? MIN_PERCENT : Math.max(NOTABLE_PERCENT, 2 * instructions));
        return slow ? " (" + time + " % of the estimated time)" : "";
    }

    private static long percent(Measured scenario, LineCost line, MetricId metric) {
        return percent(line.counts(), total(scenario), metric);
    }

    /**
     * A line's share of the total, at most 100. The lines come from another run, so one of them may exceed a total that
     * varies.
     */
    static long percent(Counts line, Counts total, MetricId metric) {
        return metric.of(total) <= 0 ? 0 : Math.min(100, Math.round(100.0 * metric.of(line) / metric.of(total)));
    }

    /** At most {@code most} lines, each with its advice below it. */
    public Section forTerminal(int most) {
        List<Entry> shown = entries.stream().limit(most).toList();
        Content content = new Content();
        for (Measured scenario : scenarios) {
            Table table = Table.light().listing(Noun.Special.SOURCE_LINE);
            for (Entry entry : of(scenario, shown)) {
                table.row()
                        .numbers(Numbers.percent(entry.share(rankedBy)))
                        .add(Cell.code(entry.line.position()))
                        .text(entry.mainCost());
                Tone tone = entry.advice.isEmpty() ? Tone.PLAIN : Tone.WARNING;
                entry.remarks().forEach(sentences -> addRemarks(table, sentences, tone, 2));
            }
            String name = report.scenarios().size() == 1 ? "" : " in " + scenario.name();
            content.labelled(content.isEmpty() ? TITLE + name + order(shown) : "In " + scenario.name() + ":", table);
        }
        long advice = entries.stream()
                .skip(most)
                .mapToLong(entry -> entry.advice.size())
                .sum();
        if (entries.stream().skip(most).anyMatch(entry -> entry.rank == 0) || advice > 0) {
            content.paragraph(Content.andMore(entries.size() - most, "line")
                    + (advice == 0 ? "" : ", with " + PlainText.counted(advice, "finding")) + "; add --verbose");
        }
        return content.items(Tone.WARNING, problems()).toUntitledSection(TITLE, Prominence.FINDING);
    }

    /** Adds sentences below a line, in a cell that starts at the second column and spans {@code columns}. */
    static void addRemarks(Table table, List<String> sentences, Tone tone, int columns) {
        for (String text : LineBreaks.fill(sentences, ADVICE_WIDTH, "")) {
            table.row().add(Cell.EMPTY).add(Cell.text(text).in(tone).spanning(columns));
        }
    }

    /** What the terminal says below the lines of scenarios and suites, to open a page with. */
    public Section advice() {
        List<Text> items = new ArrayList<>();
        for (Entry entry : entries) {
            String where = scenarios.size() > 1 ? " in " + entry.scenario.name() : "";
            String cost = entry.advice.isEmpty() ? entry.mainCost() + ". " : "";
            Text start = Text.code(entry.line.position()).then(where + ": " + cost);
            entry.remarks().forEach(text -> items.add(start.then(String.join(" ", text))));
        }
        for (TestedLineSections suite : TestedLineSections.of(report)) {
            Counts total = new Counts(suite.lines().instructions(), 0, 0);
            for (Waste waste : suite.lines().advice()) {
                items.add(Text.code(waste.line().position())
                        .then(": " + String.join(" ", Savings.sentences(waste, Counts.ZERO, total))));
            }
        }
        boolean advises = entries.stream().anyMatch(entry -> !entry.advice.isEmpty())
                || TestedLineSections.of(report).stream()
                        .anyMatch(suite -> !suite.lines().advice().isEmpty());
        return new Content()
                .items(report.differences().isEmpty() ? items : List.of())
                .toSection(advises ? "Advice" : "Where the cost goes", Tone.STRONG, Prominence.LEAD);
    }

    /** A table for each scenario, with a column for the advice. */
    public Section forPage(Prominence prominence) {
        Content content = new Content();
        for (Measured scenario : scenarios) {
            Table table = Table.light().listing("line");
            table.header().text("line").numbers("instructions").text("main cost", "advice");
            for (Entry entry : of(scenario, entries)) {
                table.row()
                        .add(Cell.code(entry.line.position()))
                        .numbers(Numbers.percent(entry.share(rankedBy)))
                        .text(
                                entry.mainCost(),
                                entry.remarks().flatMap(List::stream).collect(Collectors.joining(" ")));
            }
            content.labelled(scenario.name(), table.withoutEmptyColumns());
        }
        return content.toSection(TITLE, Tone.STRONG, prominence);
    }

    /** The lines of a scenario, as the terminal lists them. */
    List<LineCost> inOrder(Measured scenario) {
        return of(scenario, entries).stream().map(Entry::line).toList();
    }

    private List<Entry> of(Measured scenario, List<Entry> some) {
        Map<Boolean, List<Entry>> advised = some.stream()
                .filter(entry -> entry.scenario.name().equals(scenario.name()))
                .sorted(Comparator.comparingLong((Entry entry) -> leads(entry) ? -entry.saving() : 0)
                        .thenComparingLong(entry -> -rankedBy.of(entry.line.counts())))
                .collect(Collectors.partitioningBy(this::leads));
        return Savings.merged(
                advised.get(true),
                advised.get(false),
                Comparator.comparingLong(entry -> Math.max(entry.saving(), Savings.PERCENT * entry.share(rankedBy))));
    }

    private String order(List<Entry> shown) {
        return rankedBy == Metric.INSTRUCTIONS
                ? order(shown.stream().anyMatch(this::leads))
                : ", by share of " + MetricWords.name(rankedBy) + ":";
    }

    /** Ends the title of a list of lines. */
    static String order(boolean advised) {
        return advised ? ", by share of instructions and by what the advice saves:" : ", by share of instructions:";
    }

    private List<String> problems() {
        return scenarios.stream()
                .flatMap(scenario -> scenario.sourceLines().stream())
                .filter(lines -> lines.missing().problem().isPresent() || entries.isEmpty())
                .flatMap(lines -> LineSections.whyNone(lines).stream())
                .distinct()
                .toList();
    }
}
