package dev.postage.report.verdict.legacy;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.change.ChangeReach;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What is known about a run, whichever limits apply: what the changed code costs, and how noisy the run was. */
final class Evidence {
    private final SavedSuite baseline;
    private final SuiteChanges changes;
    private final ChangeReach reach;
    private final NoiseLevel noise;
    private final boolean wholeSuite;

    /** What each change costs in all compared rows, without its callees. */
    private final Map<CodeChange, Counts> selfCosts;

    /** The same for the methods of each class. */
    private final Map<String, Counts> classCosts = new HashMap<>();

    Evidence(SuiteChanges changes, JudgedSuite suite) {
        List<JudgedTest> rows = suite.tests();
        this.baseline = changes.baseline();
        this.changes = changes;
        this.reach = changes.reach();
        this.noise = new NoiseLevel(baseline, rows);
        this.wholeSuite = baseline.tests()
                == rows.stream().filter(row -> row.firstBefore().isPresent()).count();
        List<OwnGrowth> compared = OwnGrowth.ofCompared(rows);
        SuiteCost.methodCosts(compared.stream().map(row -> row.test().cost()).toList())
                .forEach((method, cost) -> classCosts.merge(method.className(), cost, Counts::plus));
        this.selfCosts = compared.stream()
                .filter(row -> changes.hasKnownCode(row) && !row.test().cost().isHandler())
                .flatMap(row -> reach.of(row.test().cost()).entrySet().stream())
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue, Counts::plus));
    }

    SavedSuite baseline() {
        return baseline;
    }

    SuiteChanges changes() {
        return changes;
    }

    ChangeReach reach() {
        return reach;
    }

    NoiseLevel noise() {
        return noise;
    }

    /** Whether every row of the baseline ran. */
    boolean isWholeSuite() {
        return wholeSuite;
    }

    /** How many more instructions a library runs in all rows; empty if the baseline cannot tell. */
    Optional<Long> growthOfLibrary(CodeChange jar) {
        return Optional.of(baseline.code().costOf(jar.key()).instructions())
                .filter(before -> before > 0 && wholeSuite)
                .map(before -> selfCosts.getOrDefault(jar, Counts.ZERO).instructions() - before);
    }

    /** What speaks against each change, judging by those of these rows that it reaches. */
    Function<CodeChange, Suspect> suspectsAmong(List<OwnGrowth> rows) {
        Map<CodeChange, List<OwnGrowth>> reached = new HashMap<>();
        rows.forEach(row -> changes.reaching(row)
                .forEach(change -> reached.computeIfAbsent(change, any -> new ArrayList<>())
                        .add(row)));
        return change -> suspect(change, reached.getOrDefault(change, List.of()));
    }

    /** What speaks against a change, judging by these rows, all of which it reaches. */
    Suspect suspect(CodeChange change, List<OwnGrowth> rows) {
        Counts cost = selfCosts.getOrDefault(change, Counts.ZERO);
        return new Suspect(
                change,
                rows,
                rows.stream().filter(row -> !row.grown().isEmpty()).toList(),
                cost.instructions() > 0,
                change.costBefore().filter(before -> wholeSuite).map(cost::minus));
    }

    /** How much more the methods of a class cost in the compared rows, without their callees; zero if the baseline cannot tell. */
    Counts growthOfClass(String name) {
        Counts cost = classCosts.getOrDefault(name, Counts.ZERO);
        return baseline.code().classes().getOrDefault(SourceNames.stable(name), List.of()).stream()
                .flatMap(method -> method.cost().stream())
                .reduce(Counts::plus)
                .map(cost::minus)
                .orElse(Counts.ZERO);
    }
}
