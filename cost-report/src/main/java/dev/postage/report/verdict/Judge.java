package dev.postage.report.verdict;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Omission;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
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

    /** Whether there is a baseline, and it was measured without a compiler. */
    public boolean baselineWasInterpreted() {
        return baseline.filter(BaselineFile::wasInterpreted).isPresent();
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

    /** The metrics that the agent must count for a service, whose rows are not known before it has run. */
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
                .flatMap(file -> file.scenarios().values().stream())
                // such a row may only have another name now
                .filter(entry -> !entry.scope().omissions().contains(Omission.HANDLERS))
                .flatMap(entry -> entry.metadata().serviceRow().stream())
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
        ScenarioLimits limits = ScenarioLimits.of(whole, known, configured, commandLine);
        VerdictChoice findings = limits.check();
        return ChanceGrowth.waivedIfRacing(new Judged(
                whole,
                known,
                findings.build(),
                limits.withUnchecked(findings),
                limits.chosen().replaced(),
                findings.verdict()));
    }
}
