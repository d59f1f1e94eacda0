package dev.postage.report.result;

import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.overall.ExitPolicy;
import dev.postage.report.verdict.overall.ExitPolicy.Demands;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A result that has no outcome yet. Its parts are merged and their costs accepted first, and {@link #finish} or
 * {@link #finishCheck} then decides once. Immutable.
 *
 * @param carried outcomes that the rows may not show: that of {@code --ratchet}, of a gap, or of a saved result
 */
public record Draft(Rows rows, Optional<Differences> differences, Set<ExitCode> carried) implements Contents {
    /** The draft for judged scenarios. */
    public static Draft of(Report report) {
        Set<ExitCode> carried = report.exitCode() == ExitCode.IMPROVED ? Set.of(ExitCode.IMPROVED) : Set.of();
        return new Draft(ScenarioBuilder.rows(report), Optional.empty(), carried);
    }

    /** The draft for a judged suite that is not being saved. */
    public static Draft of(JudgedSuite suite) {
        return of(TestSuite.of(suite, /* saving= */ false, Optional.empty()));
    }

    public static Draft of(TestSuite suite) {
        return new Draft(Rows.of(suite), Optional.empty(), Set.of());
    }

    /** Reopens a result that another process has written, as one part of a larger one. */
    public static Draft of(Result result) {
        Draft plain = new Draft(result.rows(), result.differences(), Set.of());
        boolean shownByRows = plain.outcome(ExitCode.FAILED) == result.outcome();
        return shownByRows ? plain : new Draft(result.rows(), result.differences(), Set.of(result.outcome()));
    }

    /**
     * Joins parts that were measured separately, such as those of several modules, JDKs or machines.
     *
     * @param parts in their order, by the label that tells scenarios of the same name apart
     */
    public static Draft merging(Map<String, Draft> parts) {
        Optional<Differences> all = parts.values().stream()
                .flatMap(part -> part.differences.stream())
                .reduce(Differences::with);
        Set<ExitCode> carried = new HashSet<>();
        parts.values().forEach(part -> carried.addAll(part.carried));
        return new Draft(new RowMerger(parts).rows(), all, carried);
    }

    /** The same rows as the later side of a comparison. */
    public Draft with(Differences sides) {
        return new Draft(rows, Optional.of(sides), carried);
    }

    /** The same comparison with these warnings before its notes. */
    public Draft afterWarnings(List<String> warnings) {
        return with(differences.orElse(Differences.NONE).afterWarnings(warnings));
    }

    public Draft withTimings(List<Timing> timings) {
        return new Draft(rows.withTimings(timings), differences, carried);
    }

    /** A copy in which the baseline of each scenario has this name. */
    public Draft against(String baseline) {
        return mapScenarios(scenario -> scenario.against(baseline));
    }

    /** A copy in which each suite names these gaps. */
    public Draft mapGaps(UnaryOperator<Checked.Missing> change) {
        return mapSuites(suite -> suite.mapChecked(checked -> checked.with(change.apply(checked.missing()))));
    }

    /** A copy for a change that cannot affect the product. Its suites may then have only new tests. */
    public Draft needingNoCheck() {
        return mapSuites(suite -> suite.mapChecked(Checked::asConclusive).allowingNewTests());
    }

    Draft mapScenarios(UnaryOperator<Measured> change) {
        return new Draft(rows.mapScenarios(change), differences, carried);
    }

    public Draft mapSuites(UnaryOperator<TestSuite> change) {
        return new Draft(rows.mapSuites(change), differences, carried);
    }

    /** The result of a command that need not have checked anything, such as one that saves a baseline. */
    public Result finish() {
        return finish(ExitCode.FAILED);
    }

    /** Finishes the result, with the given outcome if a scenario could not be measured. */
    public Result finish(ExitCode onFailure) {
        return new Result(outcome(onFailure), rows, differences);
    }

    /**
     * The result of a check, which cannot pass if it has checked too little.
     *
     * @param allChanges whether the user requires every changed method to be checked
     */
    public Result finishCheck(boolean allChanges) {
        return finishCheck(allChanges, List.of());
    }

    /** The result of a check that may also need limits. */
    public Result finishCheck(Demands demands) {
        return finishCheck(demands, List.of());
    }

    /** Finishes the check of merged shards, given the names of the rules that only they can break. */
    public Result finishCheck(boolean allChanges, List<String> shardRules) {
        return finishCheck(new Demands(allChanges, /* limits= */ false), shardRules);
    }

    private Result finishCheck(Demands demands, List<String> shardRules) {
        ExitPolicy policy = GapFinder.policyFor(this, demands);
        return overruledBy(policy.applying(), policy.requiresAllChanges())
                .overruledBy(shardRules, /* required= */ true)
                .finish();
    }

    /**
     * Turns a pass into exit code 4, also in each suite, if any rule is given. Any other outcome is unchanged.
     *
     * @param required whether that is because all of the change had to be checked
     */
    private Draft overruledBy(List<String> rules, boolean required) {
        if (rules.isEmpty() || outcome(ExitCode.FAILED) != ExitCode.WITHIN_LIMITS) {
            return this;
        }
        Rows marked = rows.mapSuites(suite -> suite.overruledBy(rules, required));
        return new Draft(marked, differences, Set.of(ExitCode.NOT_COMPARABLE));
    }

    private ExitCode outcome(ExitCode onFailure) {
        if (!failed().isEmpty()) {
            return onFailure;
        }
        List<ExitCode> parts = new ArrayList<>(carried);
        measured().forEach(scenario -> parts.add(scenario.verdict().exitCode()));
        suites().forEach(suite -> parts.add(suite.outcome()));
        if (findings().stream().anyMatch(Finding::fails)) {
            parts.add(ExitCode.LIMIT_BREACHED);
        }
        return ExitCode.mostSevere(parts);
    }
}
