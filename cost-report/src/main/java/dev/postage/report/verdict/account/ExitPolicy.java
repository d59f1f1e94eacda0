package dev.postage.report.verdict.account;

import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Settles the exit code of a report whose rows have been judged.
 *
 * @param allChanges whether the user requires every changed method to be checked
 * @param lacksModules whether the tests of a module are missing, so that the others must check the whole change
 * @param missingTests those of the modules that were compared
 * @param changedLibraries the artifact IDs of the libraries in which the two sides differ
 * @param checkedNothing whether a check was asked for, and no row has a result
 * @param uncheckedMethods the changed methods that were not checked
 * @param unexplainedGrowth whether one of those {@linkplain ComparedWork#mayHaveGrown may have grown}, and its tests
 *     do not explain that
 * @param uncheckedHotMethod whether a hot method may call changed code, and was not checked
 * @param skippedBenchmarks whether benchmarks that the change can reach were left out to save time
 */
public record ExitPolicy(
        boolean allChanges,
        boolean lacksModules,
        List<MissingTests> missingTests,
        Set<String> changedLibraries,
        boolean checkedNothing,
        Set<MethodKey> uncheckedMethods,
        boolean unexplainedGrowth,
        boolean uncheckedHotMethod,
        boolean skippedBenchmarks) {
    static final Rule<ExitPolicy> MISSING_TESTS = new Rule<>(
            "missing tests",
            "A passing test has counts at only one commit, and a library or code that it may have run has changed."
                    + " Or it overflows its stack at both, and ran a changed method that was not checked.",
            it -> it.mayHideGrowth(/* uncountable= */ false));

    /** Tests that can never be counted block nothing else. */
    public static final Rule<ExitPolicy> UNCOUNTABLE_TESTS = new Rule<>(
            "uncountable tests",
            "A passing test has counts at neither commit, and may use a changed method, library or resource that no"
                    + " other test has checked.",
            it -> it.mayHideGrowth(/* uncountable= */ true));

    public static final Rule<ExitPolicy> SKIPPED_BENCHMARKS = new Rule<>(
            "skipped benchmarks",
            "A benchmark that the change can reach was left out to save time.",
            ExitPolicy::skippedBenchmarks);

    public static final Rule<ExitPolicy> LOST_COMPARISON = new Rule<>(
            "lost comparison",
            "A changed method's tests are gone or cannot be compared, and its calls now cost over "
                    + ComparedWork.MAX_GROWTH_PERCENT + " % more: over " + ComparedWork.MAX_ADDED_PER_CALL
                    + " instructions each, and " + ComparedWork.MAX_ADDED + " in all.",
            ExitPolicy::unexplainedGrowth);

    /** The rules that give a report exit code 4 although it breaks no limit. */
    public static final List<Rule<ExitPolicy>> RULES = List.of(
            new Rule<>(
                    "nothing checked",
                    "No row has a result, as when every test is new, failing or edited beside a changed method. In"
                            + " `compare`, a branch with only tests and documents needs none.",
                    ExitPolicy::checkedNothing),
            new Rule<>(
                    "required",
                    "You passed `--require-checked`, and a changed method was not checked.",
                    it -> it.allChanges && !it.uncheckedMethods.isEmpty()),
            new Rule<>(
                    "unchecked hot method",
                    "A hot method may call changed code, and no test checked it. Or no compared call of it ran a"
                            + " changed method that was on its path at the base, or a direct callee that has grown in"
                            + " other tests by more than the hot method may.",
                    ExitPolicy::uncheckedHotMethod),
            new Rule<>(
                    "missing module",
                    "A module could not be built or tested, and a library has changed or a changed"
                            + " method was not checked.",
                    it -> it.lacksModules && (!it.changedLibraries.isEmpty() || !it.uncheckedMethods.isEmpty())),
            LOST_COMPARISON,
            MISSING_TESTS,
            UNCOUNTABLE_TESTS,
            SKIPPED_BENCHMARKS);

    private boolean mayHideGrowth(boolean uncountable) {
        return missingTests.stream()
                .anyMatch(tests -> tests.inputs().isPresent() == uncountable
                        && tests.mayHideGrowth(uncheckedMethods, changedLibraries));
    }

    /** Whether a changed method that was not checked keeps the report from passing. */
    public boolean requiresAllChanges() {
        return allChanges
                || lacksModules
                || unexplainedGrowth
                || uncheckedHotMethod
                || MISSING_TESTS.appliesTo(this)
                || UNCOUNTABLE_TESTS.appliesTo(this);
    }

    /** The exit code that replaces a pass if too little was checked; empty if the outcome stands. */
    public Optional<ExitCode> overrule(ExitCode outcome) {
        return overruling(outcome).isEmpty() ? Optional.empty() : Optional.of(ExitCode.NOT_COMPARABLE);
    }

    /** The names of the rules that turn a pass into exit code 4; empty if the outcome stands. */
    public List<String> overruling(ExitCode outcome) {
        return outcome == ExitCode.WITHIN_LIMITS ? Rule.applying(RULES, this) : List.of();
    }

    /** The exit code of a suite or scenario after some of its broken limits have been accepted. */
    public static ExitCode afterWaivers(ExitCode before, boolean stillBroken, boolean incomplete) {
        ExitCode otherwise = incomplete ? ExitCode.NOT_COMPARABLE : ExitCode.WITHIN_LIMITS;
        return stillBroken ? before : otherwise;
    }

    /** The exit code of a finding in the code, such as a doubled method. */
    public static ExitCode ofFinding(boolean fails) {
        return fails ? ExitCode.LIMIT_BREACHED : ExitCode.WITHIN_LIMITS;
    }

    /** Combines the exit codes of several reports and of the scenarios and suites that are their parts. */
    public static ExitCode merged(Stream<ExitCode> reports, Stream<ExitCode> parts, boolean failed) {
        // No part shows that its report was made with --ratchet, or that it checked nothing.
        Stream<ExitCode> own = reports.filter(code -> code == ExitCode.IMPROVED || code == ExitCode.NOT_COMPARABLE);
        return failed
                ? ExitCode.FAILED
                : ExitCode.mostSevere(Stream.concat(own, parts).toList());
    }
}
