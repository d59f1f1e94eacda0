package dev.postage.report.verdict.cause;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.code.CodeDiff;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.Waiver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What is known about a run, whichever limits apply: which code has changed, which rows ran it, and how noisy the run was. */
final class Evidence {
    private final SavedSuite baseline;
    private final SuiteCost now;
    private final ChangeReach reach;
    private final NoiseLevel noise;
    private final boolean wholeSuite;

    /** What each change costs in all compared rows, without its callees. */
    private final Map<CodeChange, Counts> selfCosts;

    /** The same for the methods of each class. */
    private final Map<String, Counts> classCosts = new HashMap<>();

    /** The changed resources, each with the classes that name it. */
    private final Map<CodeChange, Set<String>> resources = new LinkedHashMap<>();

    Evidence(SavedSuite baseline, JudgedSuite suite) {
        List<JudgedTest> rows = suite.tests();
        this.baseline = baseline;
        this.now = suite.cost();
        this.reach = new ChangeReach(
                CodeDiff.between(baseline.code(), now.code()),
                now.code(),
                SuiteCost.methodCosts(withoutNewEndpoints(rows)));
        this.noise = new NoiseLevel(baseline, rows);
        this.wholeSuite = baseline.tests()
                == rows.stream().filter(row -> row.firstBefore().isPresent()).count();
        List<OwnGrowth> compared = OwnGrowth.ofCompared(rows);
        SuiteCost.methodCosts(compared.stream().map(row -> row.test().cost()).toList())
                .forEach((method, cost) -> classCosts.merge(method.className(), cost, Counts::plus));
        this.selfCosts = compared.stream()
                .filter(row -> hasKnownCode(row) && !row.test().cost().isHandler())
                .flatMap(row -> reach.of(row.test().cost()).entrySet().stream())
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue, Counts::plus));
        baseline.changedResources(now)
                .forEach(change -> resources.put(
                        change, now.code().files().classesNaming(change.key().className())));
    }

    /** The code of an endpoint that the baseline lacks still counts as having run outside the tests. */
    private static List<TestCost> withoutNewEndpoints(List<JudgedTest> rows) {
        return rows.stream()
                .filter(row ->
                        row.runsBefore() > 0 || !row.cost().method().className().isEmpty())
                .map(JudgedTest::cost)
                .toList();
    }

    SavedSuite baseline() {
        return baseline;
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

    /** Whether the row's code can be compared with the baseline's, and its arguments are the same. */
    boolean hasKnownCode(OwnGrowth row) {
        return !baseline.code().classes().isEmpty() && row.dependsOnCodeAlone();
    }

    /** The changes that the row ran, or that prepare a class which it uses. */
    Set<CodeChange> changesReaching(OwnGrowth row) {
        return reach.of(row.test().cost()).keySet();
    }

    /** The changed resources that the row's classes name, or else all, since a framework reads them for every row. */
    List<CodeChange> resourcesOf(OwnGrowth row) {
        List<CodeChange> named = resourcesNamedBy(row);
        return named.isEmpty() ? changedResources() : named;
    }

    List<CodeChange> resourcesNamedBy(OwnGrowth row) {
        return resources.keySet().stream()
                .filter(change -> row.code().map(MethodKey::className).anyMatch(resources.get(change)::contains))
                .toList();
    }

    List<CodeChange> changedResources() {
        return List.copyOf(resources.keySet());
    }

    /** How many more instructions a library runs in all rows; empty if the baseline cannot tell. */
    Optional<Long> growthOfLibrary(CodeChange jar) {
        return Optional.of(baseline.code().costOf(jar.key()).instructions())
                .filter(before -> before > 0 && wholeSuite)
                .map(before -> selfCosts.getOrDefault(jar, Counts.ZERO).instructions() - before);
    }

    /** Whether any of those changes has a new call or allocation. */
    boolean callsMore(OwnGrowth row) {
        return changesReaching(row).stream().anyMatch(CodeChange::callsMore);
    }

    /** Whether any of them is in the test code, or the row's data has changed. */
    boolean isEdited(OwnGrowth row) {
        return changesReaching(row).stream().anyMatch(CodeChange::ofTests) || hasOtherData(row);
    }

    boolean isRepaired(OwnGrowth row) {
        return baseline.isRepaired(row.test().cost());
    }

    boolean hasOtherData(OwnGrowth row) {
        return baseline.hasOtherData(row.test().cost(), now);
    }

    /** Why the row's growth says nothing about the changed code; empty if it is unedited and ran such code. */
    Optional<Waiver> excuse(OwnGrowth row) {
        if (changesReaching(row).isEmpty()) {
            return Optional.of(reach.ranUnknownCode(row, baseline.code()) ? Waiver.UNKNOWN_CODE : Waiver.SAME_CODE);
        }
        return isEdited(row) ? Optional.of(Waiver.OTHER_TEST) : Optional.empty();
    }

    /** What speaks against each change, judging by those of these rows that it reaches. */
    Function<CodeChange, Suspect> suspectsAmong(List<OwnGrowth> rows) {
        Map<CodeChange, List<OwnGrowth>> reached = new HashMap<>();
        rows.forEach(row -> changesReaching(row)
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
