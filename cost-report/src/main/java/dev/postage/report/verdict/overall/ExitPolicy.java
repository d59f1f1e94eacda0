package dev.postage.report.verdict.overall;

import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Rule;
import java.util.List;
import java.util.Set;

/**
 * Keeps a result whose rows have been judged from passing, if it has checked too little.
 *
 * @param changedLibraries the artifact IDs of the libraries in which the two sides differ
 */
public record ExitPolicy(Demands demands, Gaps gaps, Set<String> changedLibraries, UncheckedCode unchecked) {
    /**
     * What a check has to cover besides the limits that it was given.
     *
     * @param allChanges whether the user requires every changed method to be checked
     * @param limits whether each scenario and suite needs a limit or a baseline, as on a build server
     */
    public record Demands(boolean allChanges, boolean limits) {}

    /**
     * The part of a change that was not checked.
     *
     * @param unexplainedGrowth whether one of the methods now costs more, and its tests do not explain that
     * @param hotMethod whether a hot method may call changed code, and was not checked
     * @param runaway whether the base's version of an edited test no longer finishes
     */
    public record UncheckedCode(
            Set<MethodKey> methods, boolean unexplainedGrowth, boolean hotMethod, boolean runaway) {}

    public static final Rule<ExitPolicy> NO_LIMIT = new Rule<>(
            "no limit",
            "On a build server, a scenario or suite has neither a limit nor a baseline.",
            it -> it.demands.limits && !it.gaps.unlimited().isEmpty());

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
            it -> !it.gaps.benchmarks().isEmpty());

    public static final Rule<ExitPolicy> LOST_COMPARISON = new Rule<>(
            "lost comparison",
            "A changed method's tests are gone or cannot be compared, and its calls now cost over "
                    + ComparedWork.MAX_GROWTH_PERCENT + " % more: over " + ComparedWork.MAX_ADDED_PER_CALL
                    + " instructions each, and " + ComparedWork.MAX_ADDED + " in all.",
            it -> it.unchecked.unexplainedGrowth);

    public static final Rule<ExitPolicy> RUNAWAY_TEST = new Rule<>(
            "runaway test",
            "The base's version of an edited test overflows the stack, runs out of memory or never ends on the"
                    + " new code.",
            it -> it.unchecked.runaway);

    /** The rules that give a report exit code 4 although it breaks no limit. */
    public static final List<Rule<ExitPolicy>> RULES = List.of(
            new Rule<>(
                    "nothing checked",
                    "No row has a result, as when every test is new, failing or edited beside a changed method. In"
                            + " `compare`, a branch with only tests and documents needs none.",
                    it -> it.gaps.everything()),
            NO_LIMIT,
            new Rule<>(
                    "required",
                    "You passed `--require-checked`, and a changed method was not checked.",
                    it -> it.demands.allChanges && !it.unchecked.methods.isEmpty()),
            new Rule<>(
                    "unchecked hot method",
                    "A hot method may call changed code, and no test checked it. Or no compared call of it ran a"
                            + " changed method that was on its path at the base, or a direct callee that has grown in"
                            + " other tests by more than the hot method may.",
                    it -> it.unchecked.hotMethod),
            new Rule<>(
                    "missing module",
                    "A module could not be built or tested, and a library has changed or a changed"
                            + " method was not checked.",
                    it -> it.lacksModules() && (!it.changedLibraries.isEmpty() || !it.unchecked.methods.isEmpty())),
            LOST_COMPARISON,
            RUNAWAY_TEST,
            MISSING_TESTS,
            UNCOUNTABLE_TESTS,
            SKIPPED_BENCHMARKS);

    /** Whether a module's tests are missing. The others must then check the whole change. */
    private boolean lacksModules() {
        return !gaps.modules().isEmpty();
    }

    private boolean mayHideGrowth(boolean uncountable) {
        return gaps.tests().stream()
                .anyMatch(tests -> tests.inputs().isPresent() == uncountable
                        && tests.mayHideGrowth(unchecked.methods, changedLibraries));
    }

    /** Whether a changed method that was not checked keeps the report from passing. */
    public boolean requiresAllChanges() {
        return demands.allChanges
                || lacksModules()
                || unchecked.unexplainedGrowth
                || unchecked.hotMethod
                || MISSING_TESTS.appliesTo(this)
                || UNCOUNTABLE_TESTS.appliesTo(this);
    }

    /** The names of the rules that turn a pass into exit code 4. */
    public List<String> applying() {
        return Rule.applying(RULES, this);
    }

    /** The exit code of a suite or scenario after some of its broken limits have been accepted. */
    public static ExitCode afterWaivers(ExitCode before, boolean stillBroken, boolean incomplete) {
        ExitCode otherwise = incomplete ? ExitCode.NOT_COMPARABLE : ExitCode.WITHIN_LIMITS;
        return stillBroken ? before : otherwise;
    }
}
