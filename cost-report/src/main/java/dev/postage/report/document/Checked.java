package dev.postage.report.document;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.EditedGrowth;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.MethodGap;
import dev.postage.report.verdict.SuiteAccount;
import dev.postage.report.verdict.SuiteGapRules;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.accept.Acceptance;
import dev.postage.report.verdict.account.MissingTests;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the check of a suite covered.
 *
 * @param conclusive whether any row has a result that a verdict can rest on
 * @param notChecked the rows that neither pass nor fail
 * @param absent the names of the baseline's tests that did not run
 * @param changedMethods the methods of the main code that are new or have changed, as far as the baseline can tell
 * @param outside the large growth of startup and of the remainder
 * @param required whether the exit code is 4 because all of the change had to be checked
 * @param incomplete present and true if the suite cannot pass, even if no limit is broken
 * @param acceptances the causes of its growth, in a comparison of commits
 * @param uncheckedModules the modules of that comparison whose tests were not all counted on both sides
 * @param missingTests the tests of this suite that were not
 * @param gapRules the names of the rules that keep it from passing although it breaks no limit
 * @param runawayTests those of the whole comparison
 */
public record Checked(
        boolean conclusive,
        @OmittedIfEmpty List<Row> notChecked,
        @OmittedIfEmpty List<String> absent,
        @OmittedIfEmpty List<Method> changedMethods,
        @OmittedIfEmpty List<LargeGrowth> outside,
        boolean required,
        Optional<Boolean> incomplete,
        @OmittedIfEmpty List<Acceptance> acceptances,
        @OmittedIfEmpty List<String> uncheckedModules,
        Optional<MissingTests> missingTests,
        @OmittedIfEmpty List<String> gapRules,
        @OmittedIfEmpty List<RunawayTest> runawayTests) {
    /** The default for JSON without an account. */
    static final Checked UNKNOWN = new Checked(
            true,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            false,
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty(),
            List.of(),
            List.of());

    /** A row that was not checked. */
    public record Row(String name, String descriptor, Unchecked reason, Optional<Growth> growth) {}

    /** The {@link EditedGrowth} of a row, with its mean per run in the metric of the worst limit. */
    public record Growth(MetricId metric, Amount before, Amount now, ChangedCode code, List<Long> perCall) {
        static Growth of(EditedGrowth growth) {
            LimitCheck check = growth.check();
            return new Growth(
                    check.limit().measure().id(),
                    check.before().orElseThrow(),
                    check.actual(),
                    ChangedCode.of(growth.change()),
                    growth.perCall());
        }
    }

    /**
     * A changed method.
     *
     * @param checked whether checked rows did most of its work
     * @param measured present and true if new or edited rows ran it instead
     * @param reason why it was not checked; empty if it was, and in the JSON of earlier releases
     */
    public record Method(ChangedCode code, boolean checked, Optional<Boolean> measured, Optional<MethodGap> reason) {}

    static Checked of(JudgedSuite judged) {
        SuiteAccount account = judged.account();
        Set<MethodKey> ran = account.changed().isEmpty() ? Set.of() : account.checkedCode(judged.tests());
        Set<MethodKey> measured = account.changed().isEmpty() ? Set.of() : account.measuredCode(judged);
        Function<MethodKey, MethodGap> reasons = account.changed().stream().allMatch(it -> ran.contains(it.key()))
                ? key -> MethodGap.NO_TEST
                : MethodGap.in(judged);
        List<String> gaps = SuiteGapRules.applyingTo(judged, /* saving= */ false);
        return new Checked(
                account.isConclusive(judged.tests()),
                judged.reported()
                        .filter(row ->
                                account.unchecked().containsKey(row.cost().method()))
                        .map(row -> new Row(
                                TestCost.nameOf(row.cost().method()),
                                row.cost().method().descriptor(),
                                account.unchecked().get(row.cost().method()),
                                row.editedGrowth().map(Growth::of)))
                        .toList(),
                account.absent(),
                account.changed().stream()
                        .map(change -> method(change, ran, measured, reasons))
                        .toList(),
                account.outside(),
                false,
                gaps.isEmpty() ? Optional.empty() : Optional.of(true),
                List.of(),
                List.of(),
                Optional.empty(),
                gaps,
                List.of());
    }

    private static Method method(
            CodeChange change, Set<MethodKey> ran, Set<MethodKey> measured, Function<MethodKey, MethodGap> reasons) {
        boolean checked = ran.contains(change.key());
        boolean onlyMeasured = !checked && measured.contains(change.key());
        return new Method(
                ChangedCode.of(change),
                checked,
                onlyMeasured ? Optional.of(true) : Optional.empty(),
                checked ? Optional.empty() : Optional.of(reasons.apply(change.key())));
    }

    Checked requiring(boolean allChanges, List<String> rules) {
        return new Checked(
                conclusive,
                notChecked,
                absent,
                changedMethods,
                outside,
                allChanges,
                incomplete,
                acceptances,
                uncheckedModules,
                missingTests,
                Stream.concat(gapRules.stream(), rules.stream()).distinct().toList(),
                runawayTests);
    }

    Checked with(List<LargeGrowth> growth, List<Acceptance> causes) {
        return new Checked(
                conclusive,
                notChecked,
                absent,
                changedMethods,
                growth,
                required,
                incomplete,
                causes,
                uncheckedModules,
                missingTests,
                gapRules,
                runawayTests);
    }

    Checked lacking(List<String> modules, Optional<MissingTests> tests) {
        return new Checked(
                conclusive,
                notChecked,
                absent,
                changedMethods,
                outside,
                required,
                incomplete,
                acceptances,
                modules,
                tests,
                gapRules,
                runawayTests);
    }

    Checked asConclusive() {
        return new Checked(
                true,
                notChecked,
                absent,
                changedMethods,
                outside,
                required,
                incomplete,
                acceptances,
                uncheckedModules,
                missingTests,
                gapRules,
                runawayTests);
    }

    Checked withRunawayTests(List<RunawayTest> tests) {
        return new Checked(
                conclusive,
                notChecked,
                absent,
                changedMethods,
                outside,
                required,
                incomplete,
                acceptances,
                uncheckedModules,
                missingTests,
                gapRules,
                tests);
    }

    /** Moves the changed methods that are kept. A lambda keeps its line, which tells it from the others. */
    Checked withPlaces(Predicate<ChangedCode> kept, UnaryOperator<ChangedCode> place) {
        List<Method> methods = changedMethods.stream()
                .filter(it -> kept.test(it.code()))
                .map(it -> it.code().hasLambdaName()
                        ? it
                        : new Method(place.apply(it.code()), it.checked(), it.measured(), it.reason()))
                .toList();
        List<Row> rows = notChecked.stream()
                .map(row -> new Row(
                        row.name(),
                        row.descriptor(),
                        row.reason(),
                        row.growth()
                                .map(it -> new Growth(
                                        it.metric(), it.before(), it.now(), place.apply(it.code()), it.perCall()))))
                .toList();
        return new Checked(
                conclusive,
                rows,
                absent,
                methods,
                outside,
                required,
                incomplete,
                acceptances,
                uncheckedModules,
                missingTests,
                gapRules,
                runawayTests);
    }
}
