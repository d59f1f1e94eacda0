package dev.postage.report.verdict.cause;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodDiff;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/** Measures the changed methods and libraries in a row, against the base commit or else against the saved totals. */
final class ChangeCosts {
    /**
     * Calls that, by their names, change nothing. Any other may be cheap itself but costly for others, like {@code
     * clear}.
     */
    private static final Pattern CHECK =
            Pattern.compile(".*#((require|check|assert|not|non|is|has)[A-Z]\\w*|size|length)");

    /** Parts of the names of the annotations that decide which SQL runs. */
    private static final List<String> PERSISTENCE = List.of(
            "/persistence/", "/hibernate/annotations/", "/springframework/data/", "/Transactional;", "/Cacheable;");

    private final SuiteChanges changes;
    private final Base base;
    private final MethodTotals totals;
    private final Map<MethodKey, MethodKey> owners;
    private final List<CompiledClass> classes;

    ChangeCosts(SuiteChanges changes, SuiteCost suite, Base base, MethodTotals totals) {
        this.changes = changes;
        this.base = base;
        this.totals = totals;
        this.classes = suite.code().files().loaded();
        this.owners = suite.code()
                .files()
                .owners(changes.code().stream().map(CodeChange::key).toList());
    }

    MethodTotals totals() {
        return totals;
    }

    /** The changes outside the test code that a row ran and that were measured in it, in the order of their names. */
    List<ChangeCost> in(OwnGrowth row) {
        TestCost cost = row.cost();
        Map<MethodKey, CodeChange> ran = ranBy(row);
        Map<MethodKey, MethodCost> now = cost.costsOf(ran::containsKey);
        Optional<Map<MethodKey, Counts>> before = Optional.empty();
        if (base instanceof BaseCommit commit) {
            before = commit.costsIn(cost);
            if (before.isEmpty()) {
                return List.of();
            }
        }
        List<ChangeCost> costs = new ArrayList<>();
        for (MethodKey key : ran.keySet()) {
            CodeChange change = ran.get(key);
            MethodCost inRow = now.getOrDefault(key, MethodCost.NONE);
            MethodCost measured = change.kind() == CodeChange.Kind.LIBRARY
                    ? new MethodCost(changes.reach().of(cost).get(change))
                    : new MethodCost(inRow.basis(), inRow.sites());
            if (measured.total().instructions() > 0) {
                costs.add(
                        before.isPresent()
                                ? exact(change, measured, before.get().getOrDefault(key, Counts.ZERO), key, cost)
                                : totals.estimate(change, key, measured, row));
            }
        }
        return List.copyOf(costs);
    }

    /** What a changed method costs in all the tests that the saved baseline has, whether they were edited or not. */
    MethodDiff inSavedTests(CodeChange change) {
        return totals.inSavedTests(owners.getOrDefault(change.key(), change.key()));
    }

    private ChangeCost exact(CodeChange change, MethodCost now, Counts before, MethodKey key, TestCost row) {
        Counts growth = now.total().minus(before);
        long own = changes.reach().of(row).get(change).instructions();
        boolean loopsLonger = change.key().equals(key)
                && 2 * own >= 3 * before.extra(BaseCommit.OWN_INSTRUCTIONS)
                && now.sites().values().stream().anyMatch(site -> site.extra(MethodCost.ENTRIES) > now.calls());
        boolean costlyCall = change.callsMore() && 10 * onChangedLines(key, now) >= growth.instructions();
        MethodDiff diff = ChangeCost.grownBy(now, growth, before.extra(MethodCost.ENTRIES));
        return new ChangeCost(change, diff, diff, growth, loopsLonger || costlyCall);
    }

    /** The changes that {@linkplain #onlyChecks only add a check}. */
    List<CodeChange> checksAmong(List<ChangeCost> measured) {
        return measured.stream()
                .filter(this::onlyChecks)
                .map(ChangeCost::change)
                .toList();
    }

    /** Whether a method has only gained a cheap check, such as one for null, which cannot be why it costs more. */
    private boolean onlyChecks(ChangeCost cost) {
        EditedMethod edited = base.edits().get(cost.change().key());
        return edited != null
                && edited.onlyInserts()
                && cost.now().sites().entrySet().stream()
                        .filter(site ->
                                edited.changedLines().contains(site.getKey().line()))
                        .allMatch(site -> CHECK.matcher(site.getKey().callee()).matches()
                                && 20 * site.getValue().instructions()
                                        < cost.inRow().growth().instructions());
    }

    /** Whether a method has changed lines, and all its SQL comes from the others. */
    boolean editRunsNoSql(ChangeCost cost) {
        EditedMethod edited = editOf(cost.change());
        return edited != null
                && !edited.changedLines().isEmpty()
                && cost.now().sites().entrySet().stream()
                        .noneMatch(site ->
                                edited.changedLines().contains(site.getKey().line())
                                        && site.getValue().extra("sql.statements") > 0);
    }

    /** Whether a change has no new code, and is in a class with annotations that decide which SQL runs. */
    boolean mayChangeMapping(CodeChange change) {
        EditedMethod edited = editOf(change);
        boolean declarative = change.kind() == CodeChange.Kind.DECLARATION
                || (change.kind() == CodeChange.Kind.CHANGED
                        && (changes.reach().isDeclarative(change)
                                || (edited != null && edited.changedLines().isEmpty())));
        return declarative
                && classes.stream()
                        .filter(type -> type.name().equals(change.key().className()))
                        .anyMatch(type -> PERSISTENCE.stream().anyMatch(type::mentions));
    }

    private EditedMethod editOf(CodeChange change) {
        return base.edits().get(owners.getOrDefault(change.key(), change.key()));
    }

    /** The instructions of a method, without those of its calls on unchanged lines. */
    private long onChangedLines(MethodKey method, MethodCost cost) {
        EditedMethod edited = base.edits().get(method);
        return cost.total().instructions()
                - cost.sites().entrySet().stream()
                        .filter(site -> edited != null
                                && !edited.changedLines().contains(site.getKey().line()))
                        .mapToLong(site -> site.getValue().instructions())
                        .sum();
    }

    /** A method and its lambdas have one cost, so the edit with a new call stands for them all. */
    private Map<MethodKey, CodeChange> ranBy(OwnGrowth row) {
        Comparator<CodeChange> mostTelling = Comparator.comparing((CodeChange change) -> !change.callsMore())
                .thenComparing(CodeChange::kind)
                .thenComparingInt(CodeChange::line);
        Map<MethodKey, CodeChange> ran = new TreeMap<>();
        for (CodeChange change : changes.ranBy(row)) {
            MethodKey key = change.kind() == CodeChange.Kind.LIBRARY
                    ? BaseCommit.keyOf(change.key())
                    : owners.getOrDefault(change.key(), change.key());
            ran.merge(key, change, BinaryOperator.minBy(mostTelling));
        }
        return ran;
    }
}
