package dev.postage.report.verdict.change;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.code.changes.ChangedMethods;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.CodeDiff;
import dev.postage.report.code.changes.MainResources;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.cost.suite.InlinedChanges;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What has changed since a suite's baseline, and which rows that concerns. Not thread-safe. */
public final class SuiteChanges {
    private final SavedSuite baseline;
    private final SuiteCost now;
    private final List<CodeChange> code;
    private final ChangeReach reach;
    private final InlinedChanges inlined;
    private final Set<String> recompiled = new HashSet<>();

    /** The changed resources, each with the classes that name it. */
    private final Map<CodeChange, Set<String>> resources = new LinkedHashMap<>();

    /**
     * @param sameSource the test classes that are not edited, even if they are compiled differently
     * @param inlined the changed inline functions, which the suite's rows must already list
     * @param editedResources the names of the main resources that differ between two commits, in any module
     */
    public SuiteChanges(
            SavedSuite baseline,
            JudgedSuite suite,
            Set<String> sameSource,
            InlinedChanges inlined,
            List<String> editedResources) {
        this.baseline = baseline;
        this.now = suite.cost();
        this.inlined = inlined;
        this.code = withNewCode(sameSource, suite.tests());
        this.reach = new ChangeReach(
                code, now.code(), SuiteCost.methodCosts(withoutNewEndpoints(suite.tests())), /* anySetUp= */ true);
        List<CodeChange> changed = baseline.changedResources(now);
        if (changed.isEmpty()) {
            MainResources before = baseline.code().inventory().resources();
            changed = now.code().files().resources().changesElsewhere(before, editedResources);
        }
        changed.forEach(change -> resources.put(
                change, now.code().files().classesNaming(change.key().className())));
    }

    /** A new method is a change wherever it runs, even in a new class. Merely declaring it changes nothing. */
    private List<CodeChange> withNewCode(Set<String> sameSource, List<JudgedTest> rows) {
        List<CodeChange> all = new ArrayList<>(CodeDiff.between(baseline.code(), now.code(), false));
        Set<MethodKey> unknown = now.code().methods().stream()
                .map(MethodCode::key)
                .filter(method -> !baseline.code().knows(method.className()))
                .collect(Collectors.toSet());
        if (!unknown.isEmpty()) {
            ChangedMethods.between(baseline.code(), now.code()).stream()
                    .filter(change -> unknown.contains(change.key()))
                    .forEach(all::add);
        }
        // a test that has moved to a new class may have another fixture there
        rows.stream()
                .filter(row -> row.runsBefore() > 0 && unknown.contains(row.method()))
                .forEach(row -> all.add(addedTest(row.method())));
        all.removeIf(change -> change.ofTests() && inlined.isUnedited(change.key()));
        inlined.functions()
                .sorted(Comparator.comparing(CodeChange::key))
                .filter(function ->
                        all.stream().noneMatch(change -> change.key().equals(function.key())))
                .forEach(all::add);
        all.stream()
                .filter(CodeChange::ofTests)
                .map(change -> change.key().className())
                .filter(sameSource::contains)
                .forEach(recompiled::add);
        all.removeIf(change -> recompiled.contains(change.key().className()));
        return all;
    }

    private static CodeChange addedTest(MethodKey test) {
        return new CodeChange(CodeChange.Kind.ADDED, test, "", 0, /* ofTests= */ true, false);
    }

    /** The code of an endpoint that the baseline lacks still counts as having run outside the tests. */
    private static List<TestCost> withoutNewEndpoints(List<JudgedTest> rows) {
        return rows.stream()
                .filter(row -> row.runsBefore() > 0 || !row.method().className().isEmpty())
                .map(JudgedTest::cost)
                .toList();
    }

    public SavedSuite baseline() {
        return baseline;
    }

    /** The changed methods, declarations and libraries. */
    public List<CodeChange> code() {
        return code;
    }

    public ChangeReach reach() {
        return reach;
    }

    /** Whether the row's code can be compared with the baseline's, and its arguments are the same. */
    public boolean hasKnownCode(OwnGrowth row) {
        return !baseline.code().classes().isEmpty() && row.dependsOnCodeAlone();
    }

    /** The changes that the row ran, or that prepare a class which it uses. */
    public Set<CodeChange> reaching(OwnGrowth row) {
        return reach.of(row.cost()).keySet();
    }

    /** Whether any of those changes is outside the test code. */
    public boolean reachesProduct(TestCost row) {
        return row.details().isPresent() && !reach.of(row).keySet().stream().allMatch(CodeChange::ofTests);
    }

    /** The changes outside the test code that the row ran. */
    public List<CodeChange> ranBy(OwnGrowth row) {
        Map<CodeChange, Counts> reached = reach.of(row.cost());
        return reached.keySet().stream()
                .filter(change -> !change.ofTests() && reached.get(change).instructions() > 0)
                .sorted(Comparator.comparing(CodeChange::key))
                .toList();
    }

    public List<CodeChange> resourcesNamedBy(OwnGrowth row) {
        return resources.keySet().stream()
                .filter(change -> row.code().map(MethodKey::className).anyMatch(resources.get(change)::contains))
                .toList();
    }

    public List<CodeChange> changedResources() {
        return List.copyOf(resources.keySet());
    }

    /** Whether any such change is in the test code, or the row's data has changed. */
    public boolean isEdited(OwnGrowth row) {
        return reaching(row).stream().anyMatch(CodeChange::ofTests) || hasOtherData(row);
    }

    /** Whether the row's test code or its data files have changed, however often it ran. */
    public boolean hasEditedSource(TestCost row) {
        return baseline.testData().hasOtherSources(row, now)
                || (row.details().isPresent() && reach.of(row).keySet().stream().anyMatch(CodeChange::ofTests));
    }

    /** Whether the row ran test code that has other bytecode from the same source. */
    public boolean isRecompiled(OwnGrowth row) {
        return row.code().map(MethodKey::className).anyMatch(recompiled::contains) || inlinesChange(row);
    }

    /** Whether the row's test code has a copy of a changed inline function. */
    public boolean inlinesChange(OwnGrowth row) {
        return inlined.areInTestCodeOf(row.cost());
    }

    public boolean isRepaired(OwnGrowth row) {
        return baseline.testData().isRepaired(row.cost());
    }

    public boolean hasOtherData(OwnGrowth row) {
        return baseline.testData().hasOtherData(row.cost(), now);
    }
}
