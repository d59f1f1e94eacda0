package dev.postage.report.verdict;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.BackgroundCost;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Measure;
import dev.postage.report.runs.ServiceRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Chooses and checks the limits of one scenario.
 *
 * @param withDefaults whether the default limits apply, or are only listed as unchecked
 */
record ScenarioLimits(
        Cost cost, Optional<Baseline> known, List<Limit> defaults, boolean withDefaults, AppliedLimits chosen) {

    static ScenarioLimits of(Cost cost, Optional<Baseline> known, List<Limit> configured, List<ScopedLimit> given) {
        // without an entry nothing can grow, and today's defaults are only listed as unchecked
        List<Limit> defaults = known.flatMap(Baseline::entry)
                .map(recorded -> DefaultLimits.applicable(recorded, cost))
                .orElseGet(Limit::builtIn);
        boolean apply = known.filter(entry -> takesDefaults(cost, entry)).isPresent();
        AppliedLimits chosen = AppliedLimits.choose(
                List.of(cost.scenario().name()), configured, applicable(given, cost), apply ? defaults : List.of());
        return new ScenarioLimits(cost, known, defaults, apply, chosen);
    }

    VerdictChoice check() {
        Optional<Recorded> before = known.flatMap(Baseline::entry);
        List<Verdict.Obstacle> obstacles = new ArrayList<>(ComparabilityCheck.between(before, cost, chosen.applied()));
        Optional<Recorded> saved = before.filter(_ -> obstacles.stream().allMatch(Verdict.Obstacle::ofAPart));
        Optional<ScenarioOnPlatform> platform = saved.flatMap(recorded -> ScenarioOnPlatform.of(recorded, cost));
        Optional<Recorded> comparable =
                platform.map(ScenarioOnPlatform::baseline).or(() -> saved);
        List<LimitCheck> stated = stated(comparable, platform.map(ScenarioOnPlatform::share));
        List<LimitCheck> checks = stated;
        if (withDefaults && comparable.isPresent()) {
            Optional<CompiledChange> compiled = CompiledChange.between(saved.orElseThrow(), cost);
            UnaryOperator<List<LimitCheck>> waived =
                    some -> compiled.map(change -> change.waived(some)).orElse(some);
            List<LimitCheck> means = waived.apply(stated);
            checks = new ArrayList<>(ComplexityLimits.withDefaults(means, comparable.get(), cost));
            checks.addAll(waived.apply(MessageLimits.brokenDefaults(means, comparable.get(), cost)));
            compiled.flatMap(change -> change.breach(stated)).ifPresent(checks::add);
        }
        List<Measure> unknown = saved.isPresent() ? UnknownValues.of(saved.get(), cost, checks) : List.of();
        if (!unknown.isEmpty()) {
            obstacles.add(new Verdict.Obstacle.OutdatedBaseline(unknown));
            checks = checks.stream()
                    .map(check -> uncheckedIfAmong(unknown, check))
                    .toList();
        }
        return new VerdictChoice(cost, known, comparable, platform.map(ScenarioOnPlatform::build), checks, obstacles);
    }

    private LimitCheck uncheckedIfAmong(List<Measure> unknown, LimitCheck check) {
        Limit limit = check.limit();
        return limit.needsBaseline() && unknown.contains(limit.measure())
                ? LimitChecker.check(limit, cost, Optional.empty(), Optional.empty())
                : check;
    }

    /** The checks that were made, followed by the default limits that did not apply. */
    List<LimitCheck> withUnchecked(VerdictChoice findings) {
        List<LimitCheck> checks = new ArrayList<>(findings.checks());
        for (Limit limit : AppliedLimits.remainingDefaults(defaults, chosen.applied())) {
            if (findings.comparable().isPresent() && cost.metrics().contains(limit.metric())) {
                Amount before = findings.comparable().get().figures().amount(limit.measure());
                checks.add(LimitCheck.unchecked(limit, cost.figures().amount(limit.measure()), Optional.of(before)));
            }
        }
        return checks;
    }

    private List<LimitCheck> stated(Optional<Recorded> comparable, Optional<ScenarioOnPlatform.Share> platform) {
        return chosen.applied().stream()
                .filter(limit -> cost.metrics().contains(limit.metric()))
                .filter(limit -> !ComplexityLimits.lacksSizes(limit, cost))
                .filter(limit -> !limit.measure().isOfSomeMessages()
                        || MessageLimits.obstacle(limit, comparable, cost).isEmpty())
                .filter(limit -> ComparabilityCheck.uncountedOneTimeWork(limit, comparable, cost)
                        .isEmpty())
                .map(limit -> LimitChecker.check(limit, cost, comparable.filter(entry -> has(entry, limit)), platform))
                .toList();
    }

    private static boolean has(Recorded entry, Limit limit) {
        return entry.figures().metrics().contains(limit.metric());
    }

    /** Only a service as a whole retains memory, so a pattern that includes it does not limit that of its parts. */
    private static List<ScopedLimit> applicable(List<ScopedLimit> commandLine, Cost cost) {
        Optional<String> service =
                cost.serviceRow().filter(row -> !row.isTotal()).map(ServiceRow::service);
        return commandLine.stream()
                .filter(scoped -> !ComplexityLimits.isMeantForEndpoints(scoped, cost))
                .filter(scoped -> service.isEmpty()
                        || !scoped.isMeantForParentOf(cost.scenario().name()))
                // allowing other threads to grow everywhere must not fail the scenarios that have none
                .filter(scoped -> !scoped.limit().metric().type().isBackground()
                        || !scoped.limit().needsBaseline()
                        || cost.metrics().contains(BackgroundCost.METRIC))
                .filter(scoped -> !scoped.limit().metric().type().isRetained()
                        || service.filter(scoped.scenarios()::matches).isEmpty())
                .toList();
    }

    /**
     * Whether the default limits apply. Without their spread on both sides, numbers that vary would break the default
     * limits by chance.
     */
    private static boolean takesDefaults(Cost cost, Baseline baseline) {
        return cost.scenario().expectation() != Expectation.VARIES
                || (baseline.entry().filter(Recorded::declaredToVary).isPresent()
                        && Recorded.of(cost).declaredToVary());
    }
}
