package dev.postage.report.verdict.suite;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Shares;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the edited tests that their versions at the base should decide, and those that they can. */
public final class EditedTests {
    private EditedTests() {}

    /**
     * The rows that have grown by enough to fail, and those whose edit could hide the effect of a change.
     *
     * @param affected decides that from the methods that a row ran at the base. What it runs today counts too
     * @param changes only asked for if a row may be edited
     */
    public static List<JudgedTest> toDecide(
            JudgedSuite today, BaseCommit base, Predicate<Set<MethodKey>> affected, Supplier<SuiteChanges> changes) {
        List<JudgedTest> chosen = new ArrayList<>();
        today.tests().stream().filter(row -> row.editedGrowth().isPresent()).forEach(chosen::add);
        List<JudgedTest> others = today.tests().stream()
                .filter(row -> row.runsBefore() > 0 && (row.edited() || !row.ranAsOften()))
                .filter(row -> row.editedGrowth().isEmpty()
                        && row.grown().isEmpty()
                        && !row.cost().isFailing()
                        && !base.unreliable().unfinished().test(row.method()))
                .toList();
        if (!others.isEmpty()) {
            SuiteChanges changed = changes.get();
            withOtherTests(others, today, changed)
                    .filter(row -> affected.test(base.methodsIn(row.cost())) || changed.reachesProduct(row.cost()))
                    .forEach(chosen::add);
        }
        return chosen;
    }

    /**
     * The rows whose work may have changed because tests were edited. A row may also run more often because of the main
     * code, or by chance, and then so would its old version.
     */
    private static Stream<JudgedTest> withOtherTests(List<JudgedTest> rows, JudgedSuite today, SuiteChanges changes) {
        boolean anyClient = today.tests().stream()
                .anyMatch(row -> row.isTest() && (row.runsBefore() == 0 || changes.hasEditedSource(row.cost())));
        return rows.stream()
                .filter(row -> row.cost().row().isRequest() ? anyClient : changes.hasEditedSource(row.cost()));
    }

    /**
     * For each row of a trial that can decide, the row that it stands for. It must have done all the work that it did
     * at the base.
     *
     * @param trial the verdict on the base's tests, run on today's code
     * @param newName gives today's {@linkplain BaseCommit#nameOf name} of a row
     */
    public static Map<MethodKey, JudgedTest> decidedBy(
            JudgedSuite trial, List<JudgedTest> asked, UnaryOperator<String> newName, Edits edits) {
        Map<String, JudgedTest> byName =
                asked.stream().collect(Collectors.toMap(row -> BaseCommit.nameOf(row.cost()), row -> row));
        Map<MethodKey, JudgedTest> replaced = new HashMap<>();
        for (JudgedTest old : trial.tests()) {
            JudgedTest today = byName.get(newName.apply(BaseCommit.nameOf(old.cost())));
            if (today != null
                    && trial.coverage().doesSameWork(old)
                    && !old.cost().isFailing()
                    && old.ranAsOften()
                    && (!old.grown().isEmpty() || !missesNewPath(old, today, edits))) {
                replaced.put(old.method(), today);
            }
        }
        return replaced;
    }

    /**
     * Whether today's test has grown in a part of the changed code that the old one never reached, as after a new
     * option, a new value of an inlined constant, or a new body of an inline function. The old one then cannot
     * clear it.
     */
    private static boolean missesNewPath(JudgedTest old, JudgedTest today, Edits edits) {
        if (today.editedGrowth().isEmpty()) {
            return false;
        }
        // an inline function runs without a cost of its own, and the old test has only its old body
        Set<MethodKey> unmetered =
                new HashSet<>(SuiteCost.methodCosts(List.of(today.cost())).keySet());
        unmetered.removeAll(SuiteCost.methodCosts(List.of(old.cost())).keySet());
        unmetered.removeIf(method ->
                !today.cost().costsOf(SourceNames.stable(method)::equals).isEmpty());
        if (unmetered.stream().map(SourceNames::stable).anyMatch(edits.methods()::containsKey)) {
            return true;
        }
        Set<MethodName> reached =
                old.cost().inclusive().stream().map(InclusiveCost::method).collect(Collectors.toSet());
        CodeChange suspect = today.editedGrowth().get().change();
        return today.cost().inclusive().stream()
                .filter(cost -> edits.methods().containsKey(MethodCost.keyOf(cost))
                        || (suspect.kind() == CodeChange.Kind.DECLARATION
                                && cost.method()
                                        .className()
                                        .equals(suspect.key().className())))
                .anyMatch(cost -> !reached.contains(cost.method())
                        && Shares.accountsFor((double) cost.instructions(), (double)
                                today.cost().ownInAllRuns().instructions()));
    }
}
