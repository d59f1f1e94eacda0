package dev.postage.report.compare.releases;

import dev.postage.report.compare.libraries.ChangedPackages;
import dev.postage.report.compare.libraries.JarChanges;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.compare.libraries.Version;
import dev.postage.report.cost.Cost;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.Upgrade;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.StartupLines;
import dev.postage.report.verdict.BlockedTimeCheck;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScopedLimit;
import dev.postage.report.verdict.Verdict;
import dev.postage.report.verdict.account.ScenarioBooks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The comparison of two releases of a library. The default limits are today's, because both sides are measured now.
 *
 * @param before the earlier release
 * @param after the later one
 * @param document the later cost, with the earlier one as its baseline
 */
public record ReleaseComparison(MeasuredRelease before, MeasuredRelease after, ReportDocument document) {

    /**
     * Measures both.
     *
     * @param limits on the later release, in addition to the default limits
     * @throws LaunchException when a release cannot be downloaded or measured
     */
    public static ReleaseComparison of(
            ReleaseMeasurements releases, String before, String after, List<ScopedLimit> limits)
            throws LaunchException, InterruptedException {
        // report a missing release before spending time on the other one
        releases.jars(before);
        releases.jars(after);
        releases.chooseMessages(before, after);
        ThreadScope threads = ThreadScope.choose(
                releases.release(before),
                releases.release(after),
                releases::onAllThreads,
                (earlier, later) -> judged(before, earlier, later, limits));
        MeasuredRelease old = threads.before();
        MeasuredRelease present = threads.after();
        Judged judged = judged(before, old.cost(), present.cost(), limits);
        List<String> changed = ChangedPackages.between(old.jars(), present.jars());
        Cost oldCost = explained(releases, old, changed, judged);
        Cost newCost = explained(releases, present, changed, judged);
        judged = judged(before, oldCost, newCost.withLines(newCost.lines().after(oldCost.lines())), limits);
        judged = releases.withLeaks(judged, present);
        judged = blockedTime(releases, old, present, limits).applyTo(judged);
        JarChanges changes = new JarChanges(old.jars(), present.jars());
        List<String> notes = new ArrayList<>(changes.notes());
        threads.note().ifPresent(notes::add);
        variants(new Version(releases.version(before)), new Version(releases.version(after)))
                .ifPresent(notes::add);
        notes.addAll(GeneratedCode.notes(releases.program()));
        notes.addAll(new ReleaseWarnings(old, present)
                .sentences(judged.verdict() instanceof Verdict.Breach
                        || !ScenarioBooks.notices(judged).isEmpty()));
        // the library comes first on the class path, under its new name if it was relocated
        List<String> named =
                List.of(old.jars().get(0).artifact(), present.jars().get(0).artifact());
        Upgrade upgrade = new Upgrade(changes.list(named::contains), notes);
        return new ReleaseComparison(
                old,
                present,
                ReportDocument.of(new Report(List.of(judged), false)).of(upgrade));
    }

    /** The cost with the lines that the report will name. One that grows faster than the size names them even if no limit is broken. */
    private static Cost explained(
            ReleaseMeasurements releases, MeasuredRelease release, List<String> packages, Judged judged)
            throws LaunchException, InterruptedException {
        Cost cost = Culprits.mayExplain(judged) || release.cost().sizes().isSuperlinear()
                ? releases.byLine(release, packages)
                : release.cost();
        return StartupLines.areNeededFor(judged) ? releases.withColdLines(release, cost, packages) : cost;
    }

    private static Judged judged(String name, Cost before, Cost after, List<ScopedLimit> limits) {
        return BlockedTimeCheck.judgeCounts(
                Optional.of(BaselineFile.of(name, List.of(before))), after, List.of(), limits);
    }

    /** An asynchronous client waits on a thread of its own. Only the blocked time is taken from a measurement of all threads. */
    private static BlockedTimeCheck blockedTime(
            ReleaseMeasurements releases, MeasuredRelease old, MeasuredRelease present, List<ScopedLimit> limits)
            throws LaunchException, InterruptedException {
        BlockedTimeCheck counted = repeated(releases, old, present, limits);
        boolean suspect = !counted.fails()
                && present.plan().threads().isByDeliveries()
                && BlockedTimeCheck.suspectsOtherThreads(old.cost(), present.cost());
        Optional<MeasuredRelease> before = suspect ? releases.onAllThreads(old) : Optional.empty();
        Optional<MeasuredRelease> after = before.isPresent() ? releases.onAllThreads(present) : Optional.empty();
        return after.isPresent() ? repeated(releases, before.get(), after.get(), limits) : counted;
    }

    private static BlockedTimeCheck repeated(
            ReleaseMeasurements releases, MeasuredRelease old, MeasuredRelease present, List<ScopedLimit> limits)
            throws LaunchException, InterruptedException {
        BlockedTimeCheck check = BlockedTimeCheck.of(old.cost(), present.cost(), List.of(), limits);
        while (check.needsRepeat()) {
            check = check.repeated(releases.blockedAgain(old), releases.blockedAgain(present));
        }
        return check;
    }

    private static Optional<String> variants(Version before, Version after) {
        return before.variant().equals(after.variant())
                ? Optional.empty()
                : Optional.of(before + " and " + after + " are different variants of the library, which may account for"
                        + " part of the change.");
    }
}
