package dev.postage.report.compare.methods;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.ReadPath;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.code.changes.Edits;
import dev.postage.report.cost.code.classes.MainCode;
import dev.postage.report.cost.code.loops.ItemCall;
import dev.postage.report.cost.code.loops.ItemCalls;
import dev.postage.report.cost.code.loops.LoopedReads;
import dev.postage.report.cost.code.loops.MainLoops;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.QueryFinding;
import dev.postage.report.document.TestItem;
import dev.postage.report.document.TestSuite;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.account.QueryRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the reads for each item that a change has added, and the conditions that its queries have lost. */
public final class QueryComparison {
    private static final String REMEDY_FOR_SCAN = "Let the database filter the rows.";

    private final List<ReadPath> paths;
    private final MainLoops loops;
    private final Edits edits;
    private final List<String> atBase;
    private final List<ItemCall> calls;
    private final BiPredicate<MethodKey, LineCost> ran;

    /** Builds the base if its counts came from the cache. */
    public interface BaseCode {
        MainCode get() throws LaunchException, IOException, InterruptedException;
    }

    /**
     * @param paths those of the later commit's tests
     * @param rows those tests
     * @param atBase the {@link ItemCall#traces} of the base's tests
     */
    public QueryComparison(List<ReadPath> paths, List<TestCost> rows, MainCode code, Edits edits, List<String> atBase) {
        this.ran = (test, line) ->
                rows.stream().filter(row -> row.method().equals(test)).anyMatch(row -> mayHaveRun(row, line));
        this.paths = paths;
        this.loops = new MainLoops(code);
        this.edits = edits;
        this.atBase = atBase;
        this.calls = ItemCalls.in(paths, loops);
    }

    /**
     * The findings, those that fail first.
     *
     * @param suites as they were judged, before any cost was accepted
     * @param base is only asked if a read may be new
     */
    public List<QueryFinding> find(List<TestSuite> suites, BaseCode base, boolean strict)
            throws LaunchException, IOException, InterruptedException {
        List<QueryFinding> found = new ArrayList<>(newReads(suites, base));
        suites.forEach(suite ->
                suite.tests().forEach(test -> lostConditions(test, strict).forEach(found::add)));
        calls.stream()
                .filter(call -> !call.reads())
                .forEach(call -> changedLine(call)
                        .ifPresent(line -> found.add(finding(ItemWaste.of(call), nameOf(line), false))));
        return found;
    }

    /**
     * Leaves out an outer loop, and a second read in the same loop, which add nothing until the first is fixed.
     *
     * @param silenced whether the user wants no advice on its lines
     */
    public static List<QueryFinding> worthReporting(List<QueryFinding> found, Predicate<Waste> silenced) {
        Set<List<String>> seen = new HashSet<>();
        return found.stream()
                .filter(each -> !silenced.test(each.waste()))
                .filter(each -> seen.add(List.of(
                                each.waste().rule(),
                                each.cause(),
                                each.waste().line().position()))
                        && seen.add(List.of(
                                each.waste().rule(),
                                each.cause(),
                                each.waste().payer().position(),
                                each.waste().payer().description())))
                .toList();
    }

    private List<QueryFinding> newReads(List<TestSuite> suites, BaseCode base)
            throws LaunchException, IOException, InterruptedException {
        List<String> now = ItemCall.traces(calls);
        List<ItemCall> unseen = calls.stream()
                .filter(call -> call.reads()
                        && call.subjects().stream()
                                .anyMatch(subject ->
                                        Collections.frequency(now, subject) > Collections.frequency(atBase, subject)))
                .toList();
        boolean anyEdited = unseen.stream().anyMatch(call -> editedMethod(call).isPresent());
        LoopedReads later = new LoopedReads(loops, calls);
        LoopedReads earlier = anyEdited ? new LoopedReads(new MainLoops(base.get()), calls) : later;
        Map<ItemCall.Kind, List<LoopedReads.Reads>> lost = new EnumMap<>(ItemCall.Kind.class);
        List<QueryFinding> found = new ArrayList<>();
        for (ItemCall call : unseen) {
            Optional<String> ofTest = causeOfFailingTest(call, suites);
            LoopedReads.Reads reads = later.beside(call);
            QueryRules.LoopChange change = new QueryRules.LoopChange(
                    ofTest.isPresent(),
                    editedMethod(call).isPresent(),
                    changedLine(call).isPresent(),
                    new QueryRules.Sides(
                            Collections.frequency(atBase, call.home()), Collections.frequency(now, call.home())),
                    new QueryRules.Sides(earlier.beside(call).of(call.kind()), reads.of(call.kind())),
                    lost.computeIfAbsent(call.kind(), kind -> earlier.lostIn(later, kind)).stream()
                            .filter(reads::resemble)
                            .count());
            if (QueryRules.READ_FOR_EACH_ITEM.appliesTo(change)) {
                String cause = ofTest.filter(name -> !name.isEmpty())
                        .orElseGet(() -> nameOf(
                                changedLine(call).or(() -> editedMethod(call)).orElse(call.loop())));
                found.add(finding(ItemWaste.of(call), cause, true));
            }
        }
        return found;
    }

    /**
     * The cause of a test that the read fails, with a statement that the base ran for no item; an empty name if it has
     * none.
     */
    private Optional<String> causeOfFailingTest(ItemCall call, List<TestSuite> suites) {
        return suites.stream()
                .flatMap(suite -> suite.limits(LimitCheck.Outcome.BROKEN).stream()
                        .filter(check -> check.measure().id().type() == MetricType.SQL_STATEMENTS)
                        .filter(check -> suite.tests().stream()
                                .anyMatch(test -> test.name().equals(check.name()) && adds(test, call)))
                        .map(check -> suite.causes().stream()
                                .filter(cause -> cause.tests().contains(check.test()))
                                .map(cause -> AcceptLine.nameOf(
                                        cause.code().className(), cause.code().method()))
                                .findFirst()
                                .orElse("")))
                .findFirst();
    }

    private boolean adds(TestSuite.Test test, ItemCall call) {
        return ran.test(test.method(), call.loop())
                && statementsOf(test)
                        .anyMatch(each -> call.statements().contains(each.item())
                                && each.grew()
                                && !atBase.contains(each.item())
                                && each.replaces().filter(atBase::contains).isEmpty());
    }

    private Stream<QueryFinding> lostConditions(TestSuite.Test test, boolean strict) {
        return statementsOf(test)
                .filter(each -> each.replaces()
                        .filter(before ->
                                QueryRules.LOST_CONDITION.appliesTo(new QueryRules.Rewrite(before, each.item())))
                        .isPresent())
                .map(each -> {
                    LineCost line = lineOf(each.item(), test)
                            .orElseGet(() -> new LineCost(
                                    test.method().className(),
                                    test.method().name(),
                                    "",
                                    0,
                                    "",
                                    Counts.ZERO,
                                    Optional.empty()));
                    LineCost statement = line.with("runs " + each.item(), Counts.ZERO, Optional.empty());
                    LineCost problem = line.with(
                            "has lost the condition of its select, and reads all rows",
                            Counts.ZERO,
                            Optional.of(statement));
                    return finding(
                            new Waste(QueryFinding.LOST_CONDITION, problem, REMEDY_FOR_SCAN), nameOf(line), strict);
                });
    }

    /** The innermost line by which a test runs a statement, preferably in an edited method. */
    private Optional<LineCost> lineOf(String statement, TestSuite.Test test) {
        return paths.stream()
                .filter(path -> Items.redact(MetricType.SQL_STATEMENTS.key(), path.statement())
                        .equals(statement))
                .map(path -> ItemCalls.linesOf(path, loops))
                .filter(lines -> lines.stream().allMatch(line -> ran.test(test.method(), line)))
                .flatMap(List::stream)
                .reduce((outer, inner) -> isEdited(outer) && !isEdited(inner) ? outer : inner);
    }

    /** A request inside a test has no costs of methods. */
    private static boolean mayHaveRun(TestCost row, LineCost line) {
        return row.inclusive().isEmpty()
                || row.inclusive().stream()
                        .map(InclusiveCost::method)
                        .anyMatch(method -> method.className().equals(line.className())
                                && method.name().equals(line.method()));
    }

    private static Stream<TestItem> statementsOf(TestSuite.Test test) {
        return Stream.concat(test.firstItems().stream(), test.laterItems().stream());
    }

    private Optional<LineCost> changedLine(ItemCall call) {
        return wayOf(call)
                .filter(line -> edits.methods().values().stream()
                        .anyMatch(method -> method.hasChanged(line.className(), line.line())))
                .findFirst();
    }

    private Optional<LineCost> editedMethod(ItemCall call) {
        return wayOf(call).filter(this::isEdited).findFirst();
    }

    private boolean isEdited(LineCost line) {
        return edits.methods().values().stream()
                .anyMatch(method -> method.key().className().equals(SourceNames.stable(line.className()))
                        && method.lines().contains(line.line()));
    }

    private static Stream<LineCost> wayOf(ItemCall call) {
        return Stream.concat(Stream.of(call.loop()), call.lines().stream());
    }

    private static String nameOf(LineCost line) {
        return AcceptLine.nameOf(line.className(), Optional.of(line.method()));
    }

    private static QueryFinding finding(Waste waste, String cause, boolean fails) {
        return new QueryFinding(waste, cause, fails, Optional.empty());
    }
}
