package dev.postage.report.document.section.scenario;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.TestedLines.Line;
import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.cost.waste.RepeatedWork;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Noun;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.comparison.HotSections;
import dev.postage.report.document.section.comparison.QuerySections;
import dev.postage.report.document.section.table.Cells;
import dev.postage.report.document.section.table.ItemTables;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.Savings;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.result.Result;
import dev.postage.report.result.SuiteLineCosts;
import dev.postage.report.result.TestItem;
import dev.postage.report.result.TestSuite;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The most expensive lines of the main code in the tests of a suite, and the SQL that those repeat.
 *
 * @param label follows each title
 */
public record TestedLineSections(TestSuite suite, SuiteLineCosts lines, String label) {

    private static final int USUAL_LINES = 8;

    /** This many lines may be listed for their advice alone. */
    private static final int USUAL_ADVICE = 4;

    /** This many lines may be added because they lead in many tests, and as many again for their one-time work. */
    private static final int USUAL_LEADERS = 3;

    private static final int SMALL_PERCENT = 10;
    private static final int USUAL_STATEMENTS = 3;

    /** A statement is listed if one run of a test or endpoint executes it this often. */
    private static final int MIN_REPEATS = 3;

    /** One for each suite that has lines. */
    public static List<TestedLineSections> of(Result report) {
        List<TestedLineSections> all = new ArrayList<>();
        for (TestSuite suite : report.suites()) {
            suite.lines().ifPresent(lines -> all.add(new TestedLineSections(suite, lines, Cells.label(report, suite))));
        }
        return all;
    }

    /** What the marked methods cost. */
    public Section hotMethods() {
        return HotSections.measured(lines.hotMethods(), "What the hot methods cost" + label);
    }

    /** The loops that read or write for each item, whose cost small tests do not show. */
    public Section loops(boolean all) {
        return QuerySections.existing(
                lines.advice(), all ? Integer.MAX_VALUE : USUAL_STATEMENTS, "Calls for each item" + label);
    }

    /** The most expensive lines, and those whose advice saves most. On a page, they follow the source. */
    public Section lines(boolean all, boolean page) {
        List<Line> shown = inOrder(all);
        boolean advised =
                lines.advice().stream().anyMatch(waste -> lineOf(waste).isPresent());
        Table table = Table.light().listing(Noun.Special.SOURCE_LINE);
        table.header()
                .numbers("share", "calls", "per call")
                .text(page ? new String[] {"line"} : new String[] {"line", "main cost"});
        shown.forEach(line -> addRows(table, line, page));
        return new Content()
                .labelled(ExpensiveLines.TITLE + " in the tests" + ExpensiveLines.order(advised), table)
                .labelled(
                        "Left out of the shares, because they include one-time work, such as filling a cache:",
                        oneTime(all))
                .explanation("Shares are of what your main code does in the tests. Production may use it differently."
                        + " Class loading, static initialisers, @BeforeAll, mocks and the threads of libraries are"
                        + " not counted. 'calls' counts a line's main call, and 'per call' is in instructions."
                        + " 'postage flame' shows where they go.")
                .toUntitledSection(ExpensiveLines.TITLE + label, Prominence.LEAD);
    }

    private Content oneTime(boolean all) {
        Table table = Table.light().listing(Noun.Special.SOURCE_LINE);
        table.header().numbers("calls", "per call").text("line", "cost");
        for (LineCost line : lines.oneTime()) {
            long calls = Math.max(1, line.counts().extra(MethodCost.ENTRIES));
            table.row()
                    .numbers(Numbers.whole(calls), Numbers.whole(line.counts().instructions() / calls))
                    .add(Cell.code(line.position()))
                    .text(line.description().isEmpty() ? "the method's own instructions" : line.description());
        }
        return new Content().firstRows(table, all ? Integer.MAX_VALUE : USUAL_LEADERS);
    }

    List<Line> inOrder(boolean all) {
        Map<Line, Long> savings = new LinkedHashMap<>();
        lines.advice()
                .forEach(waste -> lineOf(waste)
                        .ifPresent(line ->
                                savings.merge(line, waste.line().counts().instructions(), Long::sum)));
        List<Line> advised = savings.keySet().stream()
                .limit(all ? Long.MAX_VALUE : USUAL_ADVICE)
                .toList();
        List<Line> others = lines.costliest().stream()
                .filter(line -> !advised.contains(line) && (all || percent(line) > 0))
                .limit(all ? Long.MAX_VALUE : USUAL_LINES - advised.size())
                .toList();
        List<Line> shown = Savings.merged(
                advised,
                others,
                Comparator.comparingLong(
                        line -> Math.max(line.cost().counts().instructions(), savings.getOrDefault(line, 0L))));
        Stream<Line> leaders = lines.costliest().stream()
                .filter(line -> line.leadsIn().isPresent())
                .sorted(Comparator.comparingInt(line -> -line.leadsIn().orElseThrow()))
                .filter(line -> !shown.contains(line))
                .limit(USUAL_LEADERS);
        return Stream.concat(shown.stream(), leaders).toList();
    }

    private Optional<Line> lineOf(Waste waste) {
        LineCost place = waste.line();
        Predicate<Waste> replaces = loop -> ItemWaste.replaces(loop, waste.rule(), place.className(), place.method());
        if (ItemWaste.isOne(waste) || lines.advice().stream().anyMatch(replaces)) {
            return Optional.empty();
        }
        return lines.costliest().stream()
                .filter(line -> !line.wholeMethod() && line.cost().position().equals(place.position()))
                .findFirst();
    }

    private void addRows(Table table, Line line, boolean page) {
        long instructions = line.cost().counts().instructions();
        long percent = percent(line);
        List<Waste> advice = lines.advice().stream()
                .filter(waste -> lineOf(waste).equals(Optional.of(line)))
                .toList();
        String own = line.wholeMethod() ? "the method's own instructions" : "its own instructions";
        // the numbers of such a line are those of a minor call
        boolean forwards = advice.stream()
                .anyMatch(waste -> waste.rule().equals(RepeatedWork.RULE)
                        && waste.line().counts().instructions() > 2 * instructions);
        Table.Row row = table.row().numbers(Numbers.percent(percent));
        if (forwards || line.calls() == 0) {
            row.numbers("", "");
        } else {
            row.numbers(Numbers.whole(line.calls()), Numbers.whole(Math.round((double) instructions / line.calls())));
        }
        Cell place = Cell.code(line.cost().position());
        String described =
                line.cost().description().isEmpty() ? own : line.cost().description();
        String cost = forwards ? "repeats a call of your own code" : described;
        List<String> remarks = new ArrayList<>();
        Counts total = new Counts(lines.instructions(), 0, 0);
        advice.forEach(
                waste -> remarks.addAll(Savings.sentences(waste, line.cost().counts(), total)));
        Tone tone = remarks.isEmpty() ? Tone.FAINT : Tone.WARNING;
        if (line.leadsIn().isPresent() && percent < SMALL_PERCENT) {
            remarks.add("A main cost in " + Numbers.whole(line.leadsIn().orElseThrow()) + " tests.");
        } else if (!forwards
                && 2 * line.inTopRow() > instructions
                && suite.tests().size() > 1) {
            remarks.add((line.inTopRow() == instructions ? "Only in " : "Mostly in ")
                    + ShortNames.withoutPackage(line.topRow()) + ".");
        }
        if (page) {
            row.add(place.withNote(
                    Text.of((cost + ". " + String.join(" ", remarks)).strip()).in(tone)));
            return;
        }
        row.add(place).text(cost);
        ExpensiveLines.addRemarks(table, remarks, tone, 4);
    }

    private long percent(Line line) {
        return Math.round(100.0 * line.cost().counts().instructions() / Math.max(1, lines.instructions()));
    }

    /**
     * Each statement with the test or endpoint that repeats it most. An endpoint says more than a test that calls it.
     */
    public Section repeatedStatements(boolean all) {
        record Repeat(TestSuite.Test row, TestItem statement) {}
        Set<String> listed = new HashSet<>();
        Table table = Table.light().listing("test");
        table.header().numbers("per run").text("test or endpoint", "statement");
        suite.tests().stream()
                .flatMap(row -> Stream.concat(row.firstItems().stream(), row.laterItems().stream())
                        .map(item -> new Repeat(row, item)))
                .filter(each -> each.statement.likelyNPlusOne())
                .filter(each -> each.statement.mean().compareTo(new Amount(MIN_REPEATS, 1)) >= 0)
                .sorted(Comparator.comparing((Repeat each) -> each.row.request().isEmpty())
                        .thenComparing(each -> each.statement.mean(), Comparator.<Amount>reverseOrder()))
                .filter(each -> listed.add(each.statement.item()))
                .forEach(each -> table.row()
                        .numbers(Numbers.brief(each.statement.mean()))
                        .add(Cell.code(ShortNames.withoutPackage(each.row.name())))
                        .add(new ItemTables(all).name(each.statement)));
        Content statements = new Content().firstRows(table, all ? listed.size() : USUAL_STATEMENTS);
        return new Content()
                .labelled("Repeated SQL statements, which may be N+1 queries:", statements)
                .toUntitledSection("Repeated SQL statements" + label, Prominence.LEAD);
    }

    /** What to do with the list. */
    public static Section nextStep() {
        return new Content()
                .paragraph("Next, change one of these lines, and see the gain with: postage compare HEAD")
                .toUntitledSection("Next step", Prominence.FINDING);
    }
}
