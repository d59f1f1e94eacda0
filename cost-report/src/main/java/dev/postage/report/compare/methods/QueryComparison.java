package dev.postage.report.compare.methods;

import dev.postage.agent.counts.ReadPath;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.loops.Answer;
import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.code.loops.ItemCall;
import dev.postage.report.code.loops.ItemCalls;
import dev.postage.report.code.loops.LoopHistory;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.result.QueryFinding;
import dev.postage.report.result.TestItem;
import dev.postage.report.result.TestSuite;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.overall.QueryRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Finds the reads for each item that a change has added, and the conditions that its queries have lost. */
public final class QueryComparison {
    private static final String REMEDY_FOR_SCAN = "Let the database filter the rows.";

    /** Through more calls, an untested read says little about a loop that nobody has touched. */
    private static final int MOST_CALLS_BELOW_OLD_LOOP = 3;

    private final List<ReadPath> paths;
    private final Code now;
    private final Edits edits;
    private final List<String> atBase;
    private final ItemCalls calls;
    private final Repeats repeats;
    private final BiPredicate<MethodKey, LineCost> ran;

    /** The main code of a commit. */
    public record Code(MainCode classes, DataMappings mappings) {}

    /** Builds the base if its counts came from the cache. */
    public interface BaseCode {
        Code get() throws LaunchException, IOException, InterruptedException;
    }

    /**
     * @param paths the call paths that the later commit's tests recorded
     * @param rows the rows of those tests
     * @param atBase the {@link ItemCall#traces} of the base, which spare most comparisons its code; may be empty
     */
    public QueryComparison(List<ReadPath> paths, List<TestCost> rows, Code now, Edits edits, List<String> atBase) {
        this.ran = (test, line) ->
                rows.stream().filter(row -> row.method().equals(test)).anyMatch(row -> mayHaveRun(row, line));
        this.repeats = new Repeats(rows);
        this.paths = paths;
        this.now = now;
        this.edits = edits;
        this.atBase = atBase;
        this.calls = new ItemCalls(now.classes(), now.mappings(), paths);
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
        calls.all().stream()
                .filter(call ->
                        !call.reads() && call.tested() && changedLine(call).isPresent())
                .forEach(call -> found.add(finding(call, Answer.YES, causeOf(call), false)));
        return found;
    }

    private List<QueryFinding> newReads(List<TestSuite> suites, BaseCode base)
            throws LaunchException, IOException, InterruptedException {
        List<String> traces = ItemCall.traces(calls.all());
        Map<ItemCall, QueryRules.LoopChange> answers = new LinkedHashMap<>();
        Optional<LoopHistory> history = Optional.empty();
        for (ItemCall call : calls.all()) {
            if (!call.reads() || !call.certain().possible()) {
                continue;
            }
            Answer isNew = causeOfFailingTest(call, suites).isPresent() ? Answer.YES : Answer.NO;
            if (!isNew.possible()
                    && isReachedByChange(call)
                    && Collections.frequency(traces, call.trace()) > Collections.frequency(atBase, call.trace())) {
                history = history.isPresent() ? history : Optional.of(history(base.get()));
                isNew = history.get()
                        .isNew(
                                call,
                                hasChanged(call.route().loop()),
                                loopChanged(call),
                                changedLine(call).isPresent());
            }
            boolean guessed = isNew.possible() && call.skippable() && !repeats.wereSeen(call);
            answers.put(call, new QueryRules.LoopChange(call.certain(), isNew, guessed));
        }
        answers.values().removeIf(change -> !change.answer().possible());
        return ItemCalls.innermost(List.copyOf(answers.keySet())).stream()
                // of two loops in a method that read the same, the changed one is new
                .filter(call -> loopChanged(call)
                        || answers.keySet().stream()
                                .noneMatch(other -> other.trace().equals(call.trace()) && loopChanged(other)))
                .map(call -> {
                    QueryRules.LoopChange change = answers.get(call);
                    return finding(
                            call,
                            change.answer(),
                            causeOfFailingTest(call, suites)
                                    .filter(name -> !name.isEmpty())
                                    .orElseGet(() -> causeOf(call)),
                            QueryRules.READ_FOR_EACH_ITEM.appliesTo(change));
                })
                .sorted(Comparator.comparing(each -> !each.fails()))
                .toList();
    }

    private LoopHistory history(Code base) {
        return new LoopHistory(
                base.classes(),
                calls.allIn(base.classes(), base.mappings()),
                now.classes(),
                paths.isEmpty() ? calls.all() : calls.allIn(now.classes(), now.mappings()));
    }

    private boolean isReachedByChange(ItemCall call) {
        return editedMethod(call).isPresent()
                && (call.tested()
                        || call.certain().equals(Answer.YES)
                        || loopChanged(call)
                        || call.route().lines().stream()
                                        .map(QueryComparison::nameOf)
                                        .distinct()
                                        .count()
                                <= MOST_CALLS_BELOW_OLD_LOOP);
    }

    private boolean loopChanged(ItemCall call) {
        return wayOf(call)
                .filter(line -> nameOf(line).equals(nameOf(call.route().loop())))
                .anyMatch(this::hasChanged);
    }

    private String causeOf(ItemCall call) {
        return nameOf(changedLine(call)
                .or(() -> editedMethod(call))
                .orElse(call.route().loop()));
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
        return call.tested()
                && ran.test(test.method(), call.route().loop())
                && statementsOf(test)
                        .anyMatch(each -> call.use().statements().contains(each.item())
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
                            .orElseGet(() -> LineCost.at(
                                    test.method().className(), test.method().name(), "", 0));
                    LineCost statement = line.with("runs " + each.item(), Counts.ZERO, Optional.empty());
                    LineCost problem = line.with(
                            "has lost the condition of its select, and reads all rows",
                            Counts.ZERO,
                            Optional.of(statement));
                    Waste scan = new Waste(QueryFinding.LOST_CONDITION, problem, REMEDY_FOR_SCAN);
                    return new QueryFinding(scan, Optional.empty(), nameOf(line), strict, Optional.empty());
                });
    }

    /** The innermost line by which a test runs a statement, preferably in an edited method. */
    private Optional<LineCost> lineOf(String statement, TestSuite.Test test) {
        return paths.stream()
                .filter(path -> Items.redact(MetricType.SQL_STATEMENTS.key(), path.statement())
                        .equals(statement))
                .map(calls::linesOf)
                .filter(lines -> lines.stream().allMatch(line -> ran.test(test.method(), line)))
                .flatMap(List::stream)
                .reduce((outer, inner) -> isEdited(outer) && !isEdited(inner) ? outer : inner);
    }

    /**
     * Whether a row may have run a line. A job or a request inside a test has no totals of methods, but every row lists
     * the code that it ran.
     */
    private static boolean mayHaveRun(TestCost row, LineCost line) {
        List<TestDetails.Use> uses = row.details().map(TestDetails::uses).orElse(List.of());
        return uses.isEmpty()
                || uses.stream()
                        .map(TestDetails.Use::code)
                        .anyMatch(method -> method.className().equals(line.className())
                                && method.name().equals(line.method()));
    }

    private static Stream<TestItem> statementsOf(TestSuite.Test test) {
        return Stream.concat(test.firstItems().stream(), test.laterItems().stream());
    }

    private Optional<LineCost> changedLine(ItemCall call) {
        return wayOf(call).filter(this::hasChanged).findFirst();
    }

    private boolean hasChanged(LineCost line) {
        return edits.methods().values().stream().anyMatch(method -> method.hasChanged(line.className(), line.line()));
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
        return Stream.concat(Stream.of(call.route().loop()), call.route().lines().stream());
    }

    private static String nameOf(LineCost line) {
        return AcceptLine.nameOf(line.className(), Optional.of(line.method()));
    }

    private static QueryFinding finding(ItemCall call, Answer answer, String cause, boolean fails) {
        Optional<String> callee = Optional.of(call.use().callee());
        return new QueryFinding(ItemWaste.of(call, answer), callee, cause, fails, Optional.empty());
    }
}
