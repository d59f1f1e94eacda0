package dev.postage.report.document;

import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.MethodGap;
import dev.postage.report.verdict.MethodGrowth;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.accept.Acceptance;
import dev.postage.report.verdict.account.ExitPolicy;
import dev.postage.report.verdict.account.MethodEvidence;
import dev.postage.report.verdict.account.MissingTests;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds up what a report has checked, for scenarios, services and suites alike. */
public record Account(ReportDocument report) {
    /** How a row ends, in the order in which the last line counts them. */
    public enum Result {
        PASS,
        IMPROVED,
        NOTICE,
        ACCEPTED,
        OVER_LIMIT,
        NEW,
        EDITED,
        NOT_CHECKED,
        NO_LIMITS,
        UNDECIDED,
        NOT_EXACT,
        NOT_COMPARABLE,
        NO_BASELINE,
        FAILED;

        /** Whether a row with this result was compared with its limits. */
        public boolean isCompared() {
            return compareTo(OVER_LIMIT) <= 0;
        }
    }

    /** Returns the report with the exit code that an {@link ExitPolicy} gives it for what it has checked. */
    public ReportDocument settled(boolean allChanges) {
        // a jar's label may also have its group or classifier
        Set<String> changedLibraries = report.upgrade().stream()
                .flatMap(upgrade -> upgrade.jars().stream())
                .flatMap(jar -> Stream.of(jar.artifact().split(":", -1)))
                .collect(Collectors.toSet());
        ExitPolicy policy = new ExitPolicy(
                allChanges,
                !uncheckedModules().isEmpty(),
                missingTests(),
                changedLibraries,
                checkedNothing(),
                uncheckedCode().stream().map(ChangedCode::key).collect(Collectors.toSet()),
                hasUnexplainedGrowth(),
                Finding.in(report).stream().anyMatch(Finding::lacksCheck),
                !benchmarksOverBudget().isEmpty());
        List<String> rules = policy.overruling(report.outcome());
        Optional<ExitCode> code = policy.overrule(report.outcome());
        List<TestSuite> suites = report.suites().stream()
                .map(suite -> suite.with(
                        suite.label(),
                        code.map(ExitCode::code).orElse(suite.exitCode()),
                        suite.account()
                                .map(own -> own.requiring(policy.requiresAllChanges() && code.isPresent(), rules))))
                .toList();
        return report.with(code.map(ExitCode::code).orElse(report.exitCode()), suites);
    }

    /** The same report, in which the tests of these modules are missing or could not be compared. */
    public ReportDocument lacking(List<String> modules) {
        return map(own -> own.lacking(modules, own.missingTests()));
    }

    /** The same report of one suite, in which these tests are missing. */
    public ReportDocument lacking(MissingTests tests) {
        return map(own -> own.lacking(own.uncheckedModules(), Optional.of(tests)));
    }

    /** The same report of one suite, for a change that cannot affect the product. It may then have only new tests. */
    public ReportDocument needingNoCheck() {
        return ShardModules.allowingNewTests(map(Checked::asConclusive));
    }

    ReportDocument map(UnaryOperator<Checked> change) {
        return report.with(
                report.exitCode(),
                report.suites().stream()
                        .map(suite -> suite.with(
                                suite.label(), suite.exitCode(), suite.account().map(change)))
                        .toList());
    }

    /** The same report for people, to whom the label of an only suite says nothing. */
    public ReportDocument withoutLoneLabel() {
        if (report.suites().size() != 1) {
            return report;
        }
        TestSuite suite = report.suites().get(0);
        return report.with(report.exitCode(), List.of(suite.with(Optional.empty(), suite.exitCode(), suite.account())));
    }

    /** The missing tests of each suite that has any. */
    public List<MissingTests> missingTests() {
        return report.suites().stream()
                .flatMap(suite -> suite.checked().missingTests().stream())
                .toList();
    }

    /** The modules that the report is {@link #lacking}. */
    public List<String> uncheckedModules() {
        return report.suites().stream()
                .flatMap(suite -> suite.checked().uncheckedModules().stream())
                .distinct()
                .toList();
    }

    /** The benchmarks that a comparison of commits left out to save time. */
    public List<String> benchmarksOverBudget() {
        return report.upgrade().map(Upgrade::benchmarksOverBudget).orElse(List.of());
    }

    /** Whether a check was asked for, and no row has a result. */
    public boolean checkedNothing() {
        boolean asked = report.upgrade().isPresent()
                || report.measured().stream()
                        .anyMatch(measured -> measured.judgement().baseline().isPresent())
                || report.suites().stream().anyMatch(suite -> !suite.limits().isEmpty());
        return asked
                && report.scenarios().stream()
                        .map(Account::of)
                        .allMatch(result -> result == Result.NOT_CHECKED
                                || (result == Result.NO_LIMITS
                                        && !report.suites().isEmpty()))
                && report.suites().stream().noneMatch(suite -> suite.checked().conclusive());
    }

    /** The changed methods of all suites, each with its lambdas as one. */
    public List<ChangedCode> changedMethods() {
        return withoutRepeats(methods(method -> true));
    }

    /** The changed methods that no {@link MethodEvidence} checks. */
    public List<ChangedCode> uncheckedMethods() {
        return withoutRepeats(uncheckedCode());
    }

    /**
     * Whether a method has lost the tests that could compare it, and now costs more. Tests that fail or vary can
     * explain that, and an edited test that has grown gets a notice of its own.
     */
    public boolean hasUnexplainedGrowth() {
        Set<MethodKey> noticed = report.suites().stream()
                .flatMap(suite -> suite.checked().notChecked().stream())
                .flatMap(row -> row.growth().stream())
                .map(growth -> growth.code().key())
                .collect(Collectors.toSet());
        Set<MethodGap> excuses = Set.of(MethodGap.FAILING_TESTS, MethodGap.VARYING_TESTS);
        return PatchCoverage.of(report).unchecked().stream()
                .filter(PatchCoverage.Row::mayHaveGrown)
                .anyMatch(row -> !excuses.contains(row.gap().orElseThrow())
                        && !noticed.contains(row.code().key()));
    }

    private List<ChangedCode> uncheckedCode() {
        Set<ChangedCode> checked = Set.copyOf(methods(Checked.Method::checked));
        MethodEvidence evidence = evidence();
        return methods(method -> !evidence.checks(method.code().key(), checked.contains(method.code())));
    }

    MethodEvidence evidence() {
        // only the table knows the work in other modules, and at the base
        Set<MethodKey> partial = ChangedMethod.in(report).stream()
                .filter(method ->
                        ownCosts(method).anyMatch(cost -> cost.uncompared().isPresent()))
                .map(method -> method.code().key())
                .collect(Collectors.toSet());
        Set<MethodKey> inScenarios = report.measured().stream()
                .filter(measured -> measured.before().isPresent() && of(measured) != Result.NOT_CHECKED)
                .map(Measured::causes)
                .flatMap(causes -> Stream.concat(
                        causes.topMethods().stream().map(Causes.MethodCost::method),
                        causes.changedMethods().orElse(List.of()).stream()
                                .filter(MethodGrowth::grew)
                                .map(MethodGrowth::method)))
                .collect(Collectors.toSet());
        Set<MethodKey> compared = ChangedMethod.in(report).stream()
                .filter(method -> ownCosts(method)
                        .anyMatch(cost -> cost.before().isPresent()
                                && cost.uncompared().isEmpty()
                                && cost.after().calls() > 0))
                .map(method -> method.code().key())
                .collect(Collectors.toSet());
        Set<String> blamed = Stream.concat(
                        report.measured().stream()
                                .flatMap(measured -> measured.culprits().lines().stream())
                                .map(line -> line.className() + "#" + line.method()),
                        report.suites().stream()
                                .flatMap(suite -> suite.causes().stream())
                                .filter(cause -> cause.indirect().isEmpty()
                                        && partial.contains(cause.code().key()))
                                .map(cause -> cause.code().key().qualifiedName()))
                .collect(Collectors.toSet());
        return new MethodEvidence(compared, partial, inScenarios, blamed);
    }

    /**
     * The {@link #uncheckedMethods} that a reader must hear about. A new method has no earlier cost, so it is enough
     * that it was measured, unless the exit code says otherwise.
     */
    public List<ChangedCode> unmeasuredMethods() {
        if (report.upgrade().isEmpty()
                || report.suites().stream().anyMatch(suite -> suite.checked().required())) {
            return uncheckedMethods();
        }
        Set<MethodKey> measured = Stream.concat(
                        methods(method -> method.measured().isPresent()).stream(),
                        ChangedMethod.in(report).stream()
                                .filter(method -> ownCosts(method).findAny().isPresent())
                                .map(ChangedMethod::code))
                .filter(code -> code.kind() == CodeChange.Kind.ADDED)
                .map(ChangedCode::key)
                .collect(Collectors.toSet());
        return withoutRepeats(uncheckedCode().stream()
                .filter(code -> !measured.contains(code.key()))
                .toList());
    }

    /** Anonymous classes share their costs, so only a suite's account knows which of them its tests ran. */
    private static Stream<ChangedMethod.Compared> ownCosts(ChangedMethod method) {
        boolean shared = SourceNames.isAnonymous(method.code().className());
        return method.costs().stream().filter(cost -> !shared || !cost.in().equals(MethodWorkload.TESTS));
    }

    private List<ChangedCode> methods(Predicate<Checked.Method> chosen) {
        return report.suites().stream()
                .flatMap(suite -> suite.checked().changedMethods().stream())
                .filter(chosen)
                .map(Checked.Method::code)
                .distinct()
                .toList();
    }

    /** Lists each method once. A lambda is kept only if neither its method nor another of its lambdas is listed. */
    private static List<ChangedCode> withoutRepeats(List<ChangedCode> methods) {
        Set<String> listed = methods.stream()
                .filter(code -> !code.hasLambdaName())
                .map(ChangedCode::family)
                .collect(Collectors.toCollection(HashSet::new));
        List<ChangedCode> kept = new ArrayList<>();
        for (ChangedCode code : methods) {
            if (!code.hasLambdaName() || listed.add(code.family())) {
                kept.add(code);
            }
        }
        return kept;
    }

    /** The large growth that no row's limits have caught. */
    public Stream<LargeGrowth> largeGrowth() {
        return Stream.concat(
                report.measured().stream().flatMap(measured -> measured.metricDetails().notices().stream()),
                report.suites().stream().flatMap(suite -> suite.checked().outside().stream()));
    }

    /** The causes of growth in a comparison of commits, whether or not they are accepted. */
    public List<Acceptance> acceptances() {
        return Stream.of(
                        report.measured().stream().flatMap(measured -> measured.metricDetails().acceptances().stream()),
                        report.suites().stream().flatMap(suite -> suite.checked().acceptances().stream()),
                        Finding.in(report).stream().flatMap(Finding::acceptances))
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    /** How each row of the report ends. */
    public Stream<Result> results() {
        return Stream.concat(
                report.scenarios().stream().map(Account::of),
                report.suites().stream().flatMap(suite -> of(suite).stream()));
    }

    /** How a scenario, a cost test or a row of a service ends. */
    public static Result of(ReportDocument.Entry entry) {
        if (!(entry instanceof Measured measured)) {
            return Result.FAILED;
        }
        return switch (measured.verdict()) {
            case PASS, IMPROVED -> withinLimits(measured);
            case BREACH -> Result.OVER_LIMIT;
            case NO_BASELINE -> Result.NO_BASELINE;
            case NOT_COMPARABLE -> Result.NOT_COMPARABLE;
            case NOT_EXACT ->
                measured.judgement().limits().stream().anyMatch(LimitCheck::undecided)
                        ? Result.UNDECIDED
                        : Result.NOT_EXACT;
        };
    }

    private static Result withinLimits(Measured measured) {
        List<LimitCheck> checks = measured.judgement().limits();
        if (!checks.isEmpty() && measured.judgement().limits(Outcome.HELD).isEmpty()) {
            return Result.NOT_CHECKED;
        }
        MetricDetails details = measured.metricDetails();
        if (!details.acceptances().isEmpty()) {
            return Result.ACCEPTED;
        }
        if (!details.notices().isEmpty()
                || checks.stream().anyMatch(check -> check.waiver().isPresent())
                || details.movement()
                        .filter(moved -> moved.higher().stream()
                                .anyMatch(metric -> metric.type().isBackground()))
                        .isPresent()) {
            return Result.NOTICE;
        }
        if (measured.verdict() == Judgement.Word.IMPROVED) {
            return Result.IMPROVED;
        }
        return checks.isEmpty() ? Result.NO_LIMITS : Result.PASS;
    }

    /** How each of a suite's rows ends. A later result overrides an earlier one. */
    public static Collection<Result> of(TestSuite suite) {
        Map<TestSuite.TestName, Result> rows = new HashMap<>();
        suite.tests()
                .forEach(test -> rows.put(
                        new TestSuite.TestName(test.name(), test.method().descriptor()), Result.NO_LIMITS));
        suite.limits(Outcome.UNCHECKED).forEach(check -> rows.put(check.test(), Result.NOT_CHECKED));
        suite.limits(Outcome.HELD).forEach(check -> rows.put(check.test(), Result.PASS));
        suite.notices().forEach(notice -> notice.tests().forEach(test -> rows.put(test, Result.NOTICE)));
        suite.limits().stream()
                .filter(check -> Waiver.ACCEPTED.explains(check.waiver()))
                .forEach(check -> rows.put(check.test(), Result.ACCEPTED));
        if (suite.outcome() == ExitCode.NOT_COMPARABLE && !suite.checked().required()) {
            rows.replaceAll((test, result) -> Result.NOT_COMPARABLE);
        }
        suite.checked()
                .notChecked()
                .forEach(row -> rows.put(new TestSuite.TestName(row.name(), row.descriptor()), of(row.reason())));
        suite.limits(Outcome.BROKEN).forEach(check -> rows.put(check.test(), Result.OVER_LIMIT));
        return rows.values();
    }

    private static Result of(Unchecked reason) {
        return switch (reason) {
            case NEW -> Result.NEW;
            case EDITED, OTHER_DATA -> Result.EDITED;
            case FAILING, REPAIRED, UNCOUNTED, RANDOM_DATA, WAIVED -> Result.NOT_CHECKED;
        };
    }
}
