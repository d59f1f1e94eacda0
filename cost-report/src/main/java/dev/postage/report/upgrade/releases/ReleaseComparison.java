package dev.postage.report.upgrade.releases;

import dev.postage.report.compare.sides.Findings;
import dev.postage.report.compare.sides.Side;
import dev.postage.report.compare.sides.SideMeter;
import dev.postage.report.compare.sides.TwoSides;
import dev.postage.report.config.selection.Benchmarks;
import dev.postage.report.console.Session;
import dev.postage.report.cost.Expectation;
import dev.postage.report.files.libraries.Version;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.result.Draft;
import dev.postage.report.upgrade.libraries.ChangedPackages;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScopedLimit;
import dev.postage.report.verdict.Verdict;
import dev.postage.report.verdict.overall.ScenarioNotices;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The comparison of two releases of a library. The default limits are today's, because both sides are measured now.
 *
 * @param draft the later cost, with the earlier one as its baseline
 */
public record ReleaseComparison(MeasuredRelease before, MeasuredRelease after, Draft draft) {

    /**
     * Measures both releases.
     *
     * @param limits the limits on the later release, in addition to the default limits
     * @param findings gets the verdict before its source lines are known
     * @throws LaunchException when a release cannot be downloaded or measured
     */
    public static ReleaseComparison of(
            ReleaseMeasurements releases, String before, String after, List<ScopedLimit> limits, Findings findings)
            throws LaunchException, IOException, InterruptedException {
        releases.check(before, after);
        releases.measureBoth(before, after);
        releases.meter().messages().fix();
        ThreadScope threads = ThreadScope.choose(
                releases.release(before),
                releases.release(after),
                releases::onAllThreads,
                (earlier, later) -> TwoSides.judge(before, Optional.of(earlier), later, List.of(), limits));
        MeasuredRelease old = threads.before();
        MeasuredRelease present = threads.after();
        findings.add("", List.of(TwoSides.judge(before, Optional.of(old.cost()), present.cost(), List.of(), limits)));
        SideMeter meter = releases.meter();
        RunSeries repeat =
                SideMeter.quickestSeries(present.plan(), meter.messages().deliveries());
        Judged judged = new TwoSides(meter, _ -> repeat, side(releases, old), side(releases, present), limits)
                .compare(old.cost(), present.cost(), ChangedPackages.between(old.jars(), present.jars()));
        List<String> notes = new ArrayList<>();
        threads.note().ifPresent(notes::add);
        variants(new Version(releases.version(before)), new Version(releases.version(after)))
                .ifPresent(notes::add);
        notes.addAll(GeneratedCode.notes(releases.program()));
        notes.addAll(new ReleaseWarnings(old, present)
                .sentences(judged.verdict() instanceof Verdict.Breach
                        || !ScenarioNotices.notices(judged).isEmpty()));
        Draft draft = Draft.of(new Report(List.of(judged), false)).with(releases.differences(before, after, notes));
        return new ReleaseComparison(old, present, draft);
    }

    private static Side side(ReleaseMeasurements releases, MeasuredRelease release) {
        return releases.side(
                release.version(),
                Benchmarks.selection(List.of(release.plan()), Expectation.OPEN, Session.PROGRAM_TIME_LIMIT));
    }

    private static Optional<String> variants(Version before, Version after) {
        return before.variant().equals(after.variant())
                ? Optional.empty()
                : Optional.of(before + " and " + after + " are different variants of the library, which may account for"
                        + " part of the change.");
    }
}
