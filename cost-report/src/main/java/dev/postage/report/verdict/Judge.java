package dev.postage.report.verdict;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.BackgroundCost;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Exactness;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Linearity;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.ServiceRow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks scenarios against limits and a baseline. If there are several findings, the first of these is the verdict,
 * because it makes the later ones meaningless: counts that are not exact, counts that cannot be compared, a broken
 * limit, a limit inside the measured range, and a missing baseline. A limit that the counted threads break on their own
 * is broken even if other threads also do work.
 */
public final class Judge {
    private final Optional<BaselineFile> baseline;
    private final List<ScopedLimit> commandLine;

    /**
     * @param baseline the baseline to compare with; empty when none was asked for
     * @param commandLine limits given on the command line
     */
    public Judge(Optional<BaselineFile> baseline, List<ScopedLimit> commandLine) {
        this.baseline = baseline;
        this.commandLine = List.copyOf(commandLine);
    }

    /** A judge that checks only each scenario's own limits. */
    public static Judge withoutBaseline() {
        return new Judge(Optional.empty(), List.of());
    }

    /**
     * The condition that the baseline was recorded under, by fingerprint key; empty if there is no baseline or it lacks
     * the key.
     */
    public Optional<String> condition(String key) {
        return baseline.flatMap(file -> file.condition(key));
    }

    /** Whether the baseline has the spread of a scenario that is declared to vary; judging it takes several measurements. */
    public boolean needsSpread() {
        return baseline.stream()
                .flatMap(file -> file.scenarios().values().stream())
                .anyMatch(Recorded::declaredToVary);
    }

    /** The labels of the metrics that the agent must be asked to count for the limits of the command line and the baseline. */
    public List<String> requestedMetrics(String scenario) {
        Stream<Limit> given = commandLine.stream()
                .filter(scoped -> scoped.scenarios().matches(scenario))
                .map(ScopedLimit::limit);
        Stream<Limit> saved = baseline.flatMap(file -> file.scenario(scenario).entry()).stream()
                .flatMap(entry -> Limit.of(entry.defaultLimits()).stream());
        return Limit.requestedMetrics(Stream.concat(given, saved).toList());
    }

    /** The same for a service, whose rows are not known before it has run. */
    public List<String> requestedMetricsOfService() {
        return Limit.requestedMetrics(
                commandLine.stream().map(ScopedLimit::limit).toList());
    }

    /** A failure for each endpoint that the baseline has and the results lack, if they include its service. */
    public List<Failed> vanishedEndpoints(List<ScenarioResult> results) {
        List<String> names = results.stream().map(ScenarioResult::scenario).toList();
        List<String> measured = results.stream()
                .filter(Judged.class::isInstance)
                .map(ScenarioResult::scenario)
                .toList();
        return baseline.stream()
                .flatMap(file -> file.serviceRows().stream())
                .filter(row -> measured.contains(row.service()) && !row.isFailed() && !names.contains(row.scenario()))
                .map(
                        row -> new Failed(
                                row.scenario(),
                                "it was measured in '" + baseline.orElseThrow().name()
                                        + "', but handled no request successfully this time. Check the load, or save the baseline again if this is intended"))
                .toList();
    }

    /** A failure for each pattern of the command line's limits that matches none of these names. */
    public List<Failed> unmatchedLimits(List<String> names) {
        return ScopedLimit.unmatched(commandLine, names).stream()
                .map(pattern -> new Failed(
                        "--limit " + pattern,
                        "it matches no scenario or endpoint. Use one of: " + String.join(", ", names)))
                .toList();
    }

    /**
     * Judges one scenario.
     *
     * @param measured what it costs
     * @param configured limits that the configuration sets for this scenario
     */
    public Judged judge(Cost measured, List<Limit> configured) {
        Optional<Baseline> known =
                baseline.map(file -> file.scenario(measured.scenario().name()));
        Optional<Recorded> before = known.flatMap(Baseline::entry);
        Cost whole =
                before.map(recorded -> MatchingWindow.of(measured, recorded)).orElse(measured);
        LegacyPricing pricing = LegacyPricing.of(before, whole);
        Cost cost = pricing.removedFrom(whole);
        // without an entry nothing can grow, and today's defaults are only listed as unchecked
        List<Limit> defaults =
                before.map(recorded -> DefaultLimits.applicable(recorded, cost)).orElseGet(Limit::builtIn);
        boolean withDefaults = known.filter(entry -> takesDefaults(cost, entry)).isPresent();
        AppliedLimits limits = AppliedLimits.choose(
                List.of(cost.scenario().name()), configured, commandLineFor(cost), withDefaults ? defaults : List.of());
        List<Verdict.Obstacle> obstacles = ComparabilityCheck.between(before, cost, limits.applied());
        boolean canCheckLimits = obstacles.stream().allMatch(Verdict.Obstacle::ofAPart);
        Optional<Recorded> saved = before.filter(recorded -> canCheckLimits);
        Optional<ScenarioOnPlatform> platform = saved.flatMap(recorded -> ScenarioOnPlatform.of(recorded, whole));
        Optional<Recorded> comparable =
                platform.map(ScenarioOnPlatform::baseline).or(() -> saved);
        Optional<OtherBuild> build = platform.map(ScenarioOnPlatform::build);
        List<LimitCheck> stated = check(limits.applied(), cost, comparable, platform.map(ScenarioOnPlatform::share));
        List<LimitCheck> checks = comparable
                .filter(recorded -> withDefaults)
                .map(recorded -> ComplexityLimits.withDefaults(stated, recorded, cost))
                .orElse(stated);
        Verdict verdict = new VerdictChoice(cost, known, comparable, build, checks, obstacles).verdict();
        Stream<LimitCheck> skipped = comparable.stream()
                .flatMap(recorded -> AppliedLimits.remainingDefaults(defaults, limits.applied()).stream()
                        .filter(limit -> cost.metrics().contains(limit.measure().id()))
                        .map(limit -> LimitChecker.unchecked(limit, cost, recorded)));
        Judged judged = new Judged(
                whole,
                known.map(pricing::addedTo),
                build,
                Stream.concat(checks.stream(), skipped).toList(),
                limits.replaced(),
                verdict);
        return ChanceGrowth.waivedIfRacing(judged);
    }

    private static List<LimitCheck> check(
            List<Limit> limits, Cost cost, Optional<Recorded> comparable, Optional<ScenarioOnPlatform.Share> platform) {
        return limits.stream()
                .filter(limit -> cost.metrics().contains(limit.measure().id()))
                .filter(limit -> !ComplexityLimits.lacksSizes(limit, cost))
                .filter(limit -> ComparabilityCheck.uncountedOneTimeWork(limit, comparable, cost)
                        .isEmpty())
                .map(limit -> LimitChecker.check(
                        limit,
                        cost,
                        comparable.filter(recorded -> recorded.figures()
                                .metrics()
                                .contains(limit.measure().id())),
                        platform))
                .toList();
    }

    /** Only a service as a whole retains memory, so a pattern that includes it does not limit that of its parts. */
    private List<ScopedLimit> commandLineFor(Cost cost) {
        Optional<String> service =
                cost.serviceRow().filter(row -> !row.isTotal()).map(ServiceRow::service);
        return commandLine.stream()
                .filter(scoped -> !ComplexityLimits.isMeantForEndpoints(scoped, cost))
                // allowing other threads to grow everywhere must not fail the scenarios that have none
                .filter(scoped -> !scoped.limit().measure().id().type().isBackground()
                        || !scoped.limit().needsBaseline()
                        || cost.metrics().contains(BackgroundCost.METRIC))
                .filter(scoped -> !scoped.limit().measure().id().type().isRetained()
                        || service.filter(scoped.scenarios()::matches).isEmpty())
                .toList();
    }

    /** Without their spread on both sides, numbers that vary would break the default limits by chance. */
    private static boolean takesDefaults(Cost cost, Baseline baseline) {
        return cost.scenario().expectation() != Expectation.VARIES
                || (baseline.entry().filter(Recorded::declaredToVary).isPresent()
                        && Recorded.of(cost).declaredToVary());
    }

    /** One scenario's findings, of which the most serious becomes the verdict. */
    private record VerdictChoice(
            Cost cost,
            Optional<Baseline> known,
            Optional<Recorded> comparable,
            Optional<OtherBuild> build,
            List<LimitCheck> checks,
            List<Verdict.Obstacle> obstacles) {

        Verdict verdict() {
            boolean canCheckLimits = obstacles.stream().allMatch(Verdict.Obstacle::ofAPart);
            return notExact()
                    .or(() -> canCheckLimits ? breach() : notComparable())
                    .or(this::notComparable)
                    .or(this::breach)
                    .or(this::obscuredByPlatform)
                    .or(this::undecided)
                    .or(this::noBaseline)
                    .or(this::improved)
                    .orElse(new Verdict.Pass());
        }

        private Optional<Verdict> notExact() {
            if (cost.scenario().expectation() != Expectation.EXACT) {
                return Optional.empty();
            }
            Optional<Exactness.Differing> measurements = Optional.of(cost.exactness())
                    .filter(Exactness.Differing.class::isInstance)
                    .map(Exactness.Differing.class::cast);
            Optional<Linearity> growth = cost.linearity().filter(linearity -> !linearity.linear());
            return measurements.isEmpty() && growth.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Verdict.NotExact(measurements, growth));
        }

        private Optional<Verdict> notComparable() {
            return obstacles.isEmpty() ? Optional.empty() : Optional.of(new Verdict.NotComparable(obstacles));
        }

        private Optional<Verdict> breach() {
            List<LimitCheck> broken = checks.stream()
                    .filter(check -> check.outcome() == LimitCheck.Outcome.BROKEN)
                    .toList();
            if (broken.isEmpty()) {
                return Optional.empty();
            }
            List<MetricId> metrics = broken.stream()
                    .map(check -> check.limit().measure())
                    .filter(measure -> measure.phase() != Phase.COLD)
                    .map(Measure::id)
                    .distinct()
                    .toList();
            Optional<BaselineDiff> diff = comparable.map(recorded -> new BaselineDiff(recorded, cost));
            List<MethodGrowth> grown = diff.map(
                            both -> Rankings.most(both.methods(), MethodGrowth::more, both.rankingMetrics(metrics)))
                    .orElse(List.of());
            List<TypeGrowth> types = diff.map(both -> Rankings.most(both.types(), TypeGrowth::more, metrics))
                    .orElse(List.of());
            List<ItemGrowth> items = diff.map(both -> both.grownItems(metrics)).orElse(List.of());
            return Optional.of(new Verdict.Breach(broken, grown, types, items, obstacles));
        }

        /**
         * If another platform prevents checking a limit on growth, only a fixed limit on the same measure can give a
         * pass.
         */
        private Optional<Verdict> obscuredByPlatform() {
            if (build.isEmpty() || comparable.isEmpty()) {
                return Optional.empty();
            }
            boolean open = checks.stream()
                    .filter(check -> check.outcome() == LimitCheck.Outcome.UNCHECKED && !check.undecided())
                    .anyMatch(check -> checks.stream().noneMatch(other -> substitutesFor(other, check)));
            Fingerprint now = cost.runs().fingerprint();
            return open
                    ? Optional.of(new Verdict.NotComparable(List.of(new Verdict.Obstacle.OtherFingerprint(
                            comparable.get().fingerprint().obstaclesTo(now)))))
                    : Optional.empty();
        }

        private static boolean substitutesFor(LimitCheck fixed, LimitCheck open) {
            return fixed.outcome() == LimitCheck.Outcome.HELD
                    && !fixed.limit().needsBaseline()
                    && fixed.limit().complexity().isEmpty()
                    && fixed.limit().measure().equals(open.limit().measure());
        }

        private Optional<Verdict> undecided() {
            List<LimitCheck> between =
                    checks.stream().filter(LimitCheck::undecided).toList();
            return between.isEmpty() ? Optional.empty() : Optional.of(new Verdict.Undecided(between));
        }

        private Optional<Verdict> noBaseline() {
            return known.flatMap(baseline -> baseline instanceof Baseline.Absent absent
                    ? Optional.of(new Verdict.NoBaseline(absent))
                    : Optional.empty());
        }

        // Varying counts are below the baseline half of the time, and a saving on another JDK may be due to that JDK.
        private Optional<Verdict> improved() {
            if (cost.scenario().expectation() == Expectation.VARIES || build.isPresent()) {
                return Optional.empty();
            }
            return comparable
                    // a metric that was not counted may have got worse
                    .filter(recorded -> recorded.limitedBeyond(cost.metrics()).isEmpty())
                    .filter(recorded -> ClassChange.worse(recorded, cost).isEmpty())
                    .map(recorded -> new BaselineDiff(recorded, cost).movement())
                    .filter(movement -> movement.higher().isEmpty()
                            && movement.lower().stream().anyMatch(this::provesImprovement))
                    .map(movement -> new Verdict.Improved(movement.lower()));
        }

        /** Locks, native calls and the like follow the threads' timing too closely, unless the cost is exact. */
        private boolean provesImprovement(MetricId lower) {
            // one global lock in place of several is fewer, but no better
            if (lower.type().isBackground()
                    || lower.type() == MetricType.LOCKS_SHARED
                    || lower.type() == MetricType.LOCKS_READ) {
                return false;
            }
            return !lower.type().isBuiltIn()
                    || lower.type().defaultLimit().isPresent()
                    || (cost.repeatable() && cost.spread().width(lower) == 0);
        }
    }
}
