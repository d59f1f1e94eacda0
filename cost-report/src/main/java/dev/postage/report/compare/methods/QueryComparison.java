package dev.postage.report.compare.methods;

import dev.postage.agent.counts.ReadPath;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.code.Edits;
import dev.postage.report.cost.code.ItemCall;
import dev.postage.report.cost.code.ItemCalls;
import dev.postage.report.cost.code.LoopedReads;
import dev.postage.report.cost.code.MainCode;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.QueryFinding;
import dev.postage.report.document.TestItem;
import dev.postage.report.document.TestSuite;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.account.QueryRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the reads for each item that a change has added, and the conditions that its queries have lost. */
public final class QueryComparison {
    private static final String REMEDY_FOR_SCAN = "Let the database filter the rows.";

    private final List<ReadPath> paths;
    private final MainCode code;
    private final Edits edits;
    private final List<String> atBase;
    private final List<ItemCall> calls;

    /** Builds the base if its counts came from the cache. */
    public interface BaseCode {
        MainCode get() throws LaunchException, IOException, InterruptedException;
    }

    /**
     * @param paths those of the later commit's tests
     * @param atBase the {@link ItemCall#traces} of the base's tests
     */
    public QueryComparison(List<ReadPath> paths, MainCode code, Edits edits, List<String> atBase) {
        this.paths = paths;
        this.code = code;
        this.edits = edits;
        this.atBase = atBase;
        this.calls = ItemCalls.in(paths, code);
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
                        && Collections.frequency(now, call.signature())
                                > Collections.frequency(atBase, call.signature()))
                .toList();
        boolean anyEdited = unseen.stream().anyMatch(call -> editedMethod(call).isPresent());
        LoopedReads later = new LoopedReads(code, calls);
        LoopedReads earlier = anyEdited ? new LoopedReads(base.get(), calls) : later;
        Map<String, String> blamed = addedStatements(suites);
        Map<ItemCall.Kind, List<LoopedReads.Reads>> lost = new EnumMap<>(ItemCall.Kind.class);
        List<QueryFinding> found = new ArrayList<>();
        for (ItemCall call : unseen) {
            Optional<String> ofTest = call.statements().stream()
                    .filter(blamed::containsKey)
                    .map(blamed::get)
                    .findFirst();
            LoopedReads.Reads reads = later.beside(call);
            QueryRules.LoopChange change = new QueryRules.LoopChange(
                    ofTest.isPresent(),
                    editedMethod(call).isPresent(),
                    changedLine(call).isPresent(),
                    earlier.beside(call).of(call.kind()),
                    reads.of(call.kind()),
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

    /** The statements that fail a test, and that the base ran for no item, each with the test's cause; empty for none. */
    private Map<String, String> addedStatements(List<TestSuite> suites) {
        Map<String, String> causes = new HashMap<>();
        for (TestSuite suite : suites) {
            for (TestSuite.Check check : suite.limits(LimitCheck.Outcome.BROKEN)) {
                String cause = suite.causes().stream()
                        .filter(each -> each.tests().contains(check.test()))
                        .map(each -> AcceptLine.nameOf(
                                each.code().className(), each.code().method()))
                        .findFirst()
                        .orElse("");
                suite.tests().stream()
                        .filter(test -> check.measure().id().type() == MetricType.SQL_STATEMENTS
                                && test.name().equals(check.name()))
                        .flatMap(QueryComparison::statementsOf)
                        .filter(each -> each.grew()
                                && !atBase.contains(each.item())
                                && each.replaces().filter(atBase::contains).isEmpty())
                        .forEach(each -> causes.putIfAbsent(each.item(), cause));
            }
        }
        return causes;
    }

    private Stream<QueryFinding> lostConditions(TestSuite.Test test, boolean strict) {
        return statementsOf(test)
                .filter(each -> each.replaces()
                        .filter(before ->
                                QueryRules.LOST_CONDITION.appliesTo(new QueryRules.Rewrite(before, each.item())))
                        .isPresent())
                .map(each -> {
                    LineCost line = lineOf(each.item())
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

    /** The innermost line that runs a statement, preferably in an edited method. */
    private Optional<LineCost> lineOf(String statement) {
        return paths.stream()
                .filter(path -> Items.redact(MetricType.SQL_STATEMENTS.key(), path.statement())
                        .equals(statement))
                .flatMap(path -> ItemCalls.linesOf(path, code).stream())
                .reduce((outer, inner) -> isEdited(outer) && !isEdited(inner) ? outer : inner);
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
