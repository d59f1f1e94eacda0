package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.EditedGrowth;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.MethodGap;
import dev.postage.report.verdict.SuiteCoverage;
import dev.postage.report.verdict.SuiteGapRules;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.accept.Acceptance;
import dev.postage.report.verdict.overall.MissingTests;
import java.util.ArrayList;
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
 * @param outside the large growth of startup and of the remainder
 * @param required whether the exit code is 4 because all of the change had to be checked
 * @param incomplete present and true if the suite cannot pass, even if no limit is broken
 * @param acceptances the causes of its growth, in a comparison of commits
 */
public record Checked(
        @JsonUnwrapped Compared compared,
        @OmittedIfEmpty List<LargeGrowth> outside,
        boolean required,
        Optional<Boolean> incomplete,
        @OmittedIfEmpty List<Acceptance> acceptances,
        @JsonUnwrapped Missing missing) {

    /** The default for the JSON of releases that did not say. */
    static final Checked UNKNOWN = new Checked(
            new Compared(true, List.of(), List.of(), List.of()),
            List.of(),
            false,
            Optional.empty(),
            List.of(),
            Missing.named(List.of()));

    /**
     * How far the rows and the changed code could be compared.
     *
     * @param conclusive whether any row has a result that a verdict can rest on
     * @param notChecked the rows that neither pass nor fail
     * @param absent the names of the baseline's tests that did not run
     * @param changedMethods the methods of the main code that are new or have changed, as far as the baseline can tell
     */
    public record Compared(
            boolean conclusive,
            @OmittedIfEmpty List<Row> notChecked,
            @OmittedIfEmpty List<String> absent,
            @OmittedIfEmpty List<Method> changedMethods) {}

    /**
     * The tests that have no counts, and the rules that such gaps have broken.
     *
     * @param uncheckedModules the modules of a comparison whose tests were not all counted on both sides
     * @param missingTests the tests of this suite that were not
     * @param gapRules the names of the rules that keep it from passing although it breaks no limit
     * @param runawayTests the runaway tests of the whole comparison
     */
    public record Missing(
            @OmittedIfEmpty List<String> uncheckedModules,
            Optional<MissingTests> missingTests,
            @OmittedIfEmpty List<String> gapRules,
            @OmittedIfEmpty List<RunawayTest> runawayTests) {

        private static Missing named(List<String> rules) {
            return new Missing(List.of(), Optional.empty(), rules, List.of());
        }

        public Missing withModules(List<String> modules) {
            return new Missing(modules, missingTests, gapRules, runawayTests);
        }

        public Missing withTests(MissingTests tests) {
            return new Missing(uncheckedModules, Optional.of(tests), gapRules, runawayTests);
        }

        public Missing withRunawayTests(List<RunawayTest> tests) {
            return new Missing(uncheckedModules, missingTests, gapRules, tests);
        }

        private Missing withFurtherRules(List<String> rules) {
            List<String> all =
                    Stream.concat(gapRules.stream(), rules.stream()).distinct().toList();
            return new Missing(uncheckedModules, missingTests, all, runawayTests);
        }
    }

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
        SuiteCoverage scope = judged.coverage();
        List<Row> notChecked = new ArrayList<>();
        for (JudgedTest row : judged.reported().toList()) {
            MethodKey key = row.cost().method();
            if (scope.unchecked().containsKey(key)) {
                Optional<Growth> growth = row.editedGrowth().map(Growth::of);
                notChecked.add(new Row(
                        TestCost.nameOf(key),
                        key.descriptor(),
                        scope.unchecked().get(key),
                        growth));
            }
        }
        List<String> rules = SuiteGapRules.applyingTo(judged, /* saving= */ false);
        return new Checked(
                new Compared(scope.isConclusive(judged.tests()), notChecked, scope.absent(), changedMethods(judged)),
                scope.outside(),
                false,
                rules.isEmpty() ? Optional.empty() : Optional.of(true),
                List.of(),
                Missing.named(rules));
    }

    private static List<Method> changedMethods(JudgedSuite judged) {
        SuiteCoverage scope = judged.coverage();
        if (scope.methods().changed().isEmpty()) {
            return List.of();
        }
        Set<MethodKey> checked = scope.checkedCode(judged.tests());
        Set<MethodKey> measured = scope.measuredCode(judged);
        // finding the reasons reads every row
        boolean allChecked = scope.methods().changed().stream().allMatch(change -> checked.contains(change.key()));
        Function<MethodKey, MethodGap> reasons = allChecked ? _ -> MethodGap.NO_TEST : MethodGap.in(judged);

        List<Method> methods = new ArrayList<>();
        for (CodeChange change : scope.methods().changed()) {
            ChangedCode code = ChangedCode.of(change);
            if (checked.contains(change.key())) {
                methods.add(new Method(code, true, Optional.empty(), Optional.empty()));
            } else {
                Optional<Boolean> ran = measured.contains(change.key()) ? Optional.of(true) : Optional.empty();
                methods.add(new Method(code, false, ran, Optional.of(reasons.apply(change.key()))));
            }
        }
        return List.copyOf(methods);
    }

    Checked requiring(boolean allChanges, List<String> rules) {
        return new Checked(compared, outside, allChanges, incomplete, acceptances, missing.withFurtherRules(rules));
    }

    Checked with(List<LargeGrowth> growth, List<Acceptance> causes) {
        return new Checked(compared, growth, required, incomplete, causes, missing);
    }

    Checked with(Missing other) {
        return new Checked(compared, outside, required, incomplete, acceptances, other);
    }

    Checked asConclusive() {
        return with(true, compared.notChecked, compared.changedMethods);
    }

    /** A copy with only some of the changed methods. */
    public Checked keeping(Predicate<ChangedCode> kept) {
        List<Method> methods = compared.changedMethods.stream()
                .filter(method -> kept.test(method.code))
                .toList();
        return with(compared.conclusive, compared.notChecked, methods);
    }

    /** Replaces the places of the changed methods. A lambda keeps its line, which distinguishes it from the others. */
    Checked withPlaces(UnaryOperator<ChangedCode> place) {
        List<Method> methods = new ArrayList<>();
        for (Method method : compared.changedMethods) {
            ChangedCode code = method.code.hasLambdaName() ? method.code : place.apply(method.code);
            methods.add(new Method(code, method.checked, method.measured, method.reason));
        }
        List<Row> rows = new ArrayList<>();
        for (Row row : compared.notChecked) {
            Optional<Growth> growth =
                    row.growth.map(it -> new Growth(it.metric, it.before, it.now, place.apply(it.code), it.perCall));
            rows.add(new Row(row.name, row.descriptor, row.reason, growth));
        }
        return with(compared.conclusive, rows, methods);
    }

    private Checked with(boolean conclusive, List<Row> rows, List<Method> methods) {
        Compared other = new Compared(conclusive, rows, compared.absent, methods);
        return new Checked(other, outside, required, incomplete, acceptances, missing);
    }
}
