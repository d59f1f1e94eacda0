package dev.postage.report.compare.suites;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.code.directives.HotPath;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.result.HotCosts;
import dev.postage.report.result.HotMethod;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.hot.HotSample;
import dev.postage.report.verdict.hot.JudgedSample;
import dev.postage.report.verdict.suite.HotTrades;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes each hot method for the report.
 *
 * @param traded the {@code answered} questions after all trades
 */
record HotSummary(SuiteComparison comparison, List<HotQuestion> answered, List<HotQuestion> traded) {
    static HotSummary of(SuiteComparison comparison, List<HotQuestion> answered) {
        // a second run may have replaced samples whose growth was noise
        return new HotSummary(comparison, answered, HotComparison.traded(answered, comparison));
    }

    /** The verdict on some rows, once the trades of the hot methods in them are allowed. */
    JudgedSuite verdictOn(RowQuestion rows) throws IOException, LimitException {
        Map<MethodKey, List<HotSample>> trades = traded.stream()
                .filter(hot ->
                        hot.first().module().equals(rows.first().module()) && hot.ofOldTests() == rows.ofOldTests())
                .flatMap(hot -> hot.samples().values().stream())
                .filter(judged -> !comparison.terms().strict()
                        && judged.isTrade()
                        && judged.sample().row().isPresent())
                .map(JudgedSample::sample)
                .collect(Collectors.groupingBy(
                        sample -> sample.row().orElseThrow().method()));
        return trades.isEmpty() ? rows.verdict() : new HotTrades(trades).applyTo(rows.verdict());
    }

    boolean fails() {
        return traded.stream().flatMap(hot -> hot.samples().values().stream()).anyMatch(JudgedSample::fails);
    }

    List<HotMethod> methods() {
        List<Set<MethodKey>> atBase = comparison.before().methodCosts().methodsByRow(comparison.edits(), hot());
        return comparison.change().hot().all().stream()
                .map(path -> describe(path, atBase))
                .toList();
    }

    private Set<MethodKey> hot() {
        return comparison.change().hot().all().stream().map(HotPath::method).collect(Collectors.toSet());
    }

    /** @param atBase the methods that ran together there */
    private HotMethod describe(HotPath path, List<Set<MethodKey>> atBase) {
        List<JudgedSample> own = samplesOf(path, traded);
        List<HotMethod.Cost> costs = own.isEmpty()
                ? HotCosts.measured(path.method(), comparison.now().suites().values())
                        .costs()
                : own.stream().map(HotSummary::costOf).toList();
        Set<String> affected = editedAmong(atBase.stream().filter(ran -> ran.contains(path.method())), path);
        Set<String> checked =
                editedAmong(own.stream().map(each -> each.sample().earlier().keySet()), path);
        String name = path.method().qualifiedName();
        if (path.mayCallChange(comparison.edits(), comparison.change().hot().otherLibraries())) {
            affected.add(path.byName() ? name : name + path.method().descriptor());
        }
        boolean isNew = isNew(path, atBase);
        if (!own.isEmpty() || (isNew && !costs.isEmpty())) {
            checked.addAll(List.of(name, name + path.method().descriptor()));
        }
        List<EditedMethod> changes = comparison.edits().methods().values().stream()
                .filter(edited -> !isNew && path.reach().contains(edited.key()))
                .toList();
        affected.addAll(namesOf(changes, edited -> isRequired(edited, path)));
        checked.addAll(namesOf(
                changes, edited -> own.stream().anyMatch(it -> it.sample().entered(edited.key()))));
        return new HotMethod(
                        path.method(),
                        costs,
                        new HotMethod.Reach(
                                List.copyOf(affected),
                                List.copyOf(checked),
                                namesOf(changes, _ -> true),
                                namesOf(
                                        changes,
                                        edited -> own.stream()
                                                .anyMatch(it -> it.sample().ranChangeIn(edited)))),
                        comparison.terms().inShard() && !comparison.terms().strict()
                                ? Optional.of(tradeOf(path))
                                : Optional.empty())
                .abridged();
    }

    private static List<JudgedSample> samplesOf(HotPath path, List<HotQuestion> questions) {
        return questions.stream()
                .flatMap(hot -> hot.samples().values().stream())
                .filter(each -> each.sample().path().method().equals(path.method()))
                .toList();
    }

    private HotMethod.Trade tradeOf(HotPath path) {
        List<JudgedSample> own = samplesOf(path, answered);
        return new HotMethod.Trade(
                own.stream().mapToLong(JudgedSample::addedPs).sum(),
                own.stream()
                        .filter(each -> each.fails() && !each.traded(0).fails())
                        .map(HotSummary::costOf)
                        .toList());
    }

    /**
     * Whether a callee must be checked. Only then can a test be merged first: the base has the callee, and a call of
     * the hot method can get to it.
     */
    private static boolean isRequired(EditedMethod callee, HotPath path) {
        return callee.change().kind() != CodeChange.Kind.ADDED
                && path.direct().contains(callee.key())
                && !callee.key().equals(path.method());
    }

    private static List<String> namesOf(List<EditedMethod> methods, Predicate<EditedMethod> wanted) {
        return methods.stream()
                .filter(wanted)
                .map(method -> method.key().qualifiedName() + method.key().descriptor())
                .toList();
    }

    private static HotMethod.Cost costOf(JudgedSample judged) {
        Optional<String> test = judged.sample().row().map(row -> TestCost.nameOf(row.method()));
        return HotMethod.Cost.of(test.orElse(MethodWorkload.BACKGROUND), judged);
    }

    /** Whether a hot method is new. It then has no earlier cost, so it is enough that it was measured. */
    private boolean isNew(HotPath path, List<Set<MethodKey>> atBase) {
        EditedMethod edited = comparison.edits().methods().get(path.method());
        return edited != null
                && edited.change().kind() == CodeChange.Kind.ADDED
                && atBase.stream().noneMatch(ran -> ran.contains(path.method()));
    }

    private Set<String> editedAmong(Stream<Set<MethodKey>> rows, HotPath path) {
        Set<MethodKey> edited = new HashSet<>(comparison.edits().methods().keySet());
        edited.retainAll(path.reach());
        return rows.flatMap(ran -> edited.stream().filter(ran::contains))
                .map(MethodKey::qualifiedName)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
