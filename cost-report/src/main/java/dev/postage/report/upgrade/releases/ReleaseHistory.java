package dev.postage.report.upgrade.releases;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Measures several releases of a library, and compares each with the one before. */
public final class ReleaseHistory {
    private ReleaseHistory() {}

    /**
     * Measures them all. A release that fails is listed as failed. An interrupt ends the list early.
     *
     * @param versions in ascending order; they become the names of the scenarios
     */
    public static Result of(ReleaseMeasurements releases, List<String> versions) throws InterruptedException {
        List<ScenarioResult> results = new ArrayList<>();
        Optional<MeasuredRelease> before = Optional.empty();
        int incomparable = 0;
        for (String version : versions) {
            try {
                MeasuredRelease release = releases.release(version);
                if (before.isPresent() && !releases.isCurrent(before.get())) {
                    // this release has changed the number of messages
                    return of(releases, versions);
                }
                results.add(compared(before, release));
                before = Optional.of(release);
            } catch (LaunchException e) {
                releases.quote(version, e);
                results.add(new Failed(version, e.getMessage()));
                incomparable += e.isNotComparable() ? 1 : 0;
            } catch (InterruptedException e) {
                if (before.isEmpty()) {
                    throw e;
                }
                results.add(new Failed(version, "stopped before it was measured"));
                break;
            }
        }
        Draft history = Draft.of(new Report(results, false));
        return history.finish(incomparable == history.failed().size() ? ExitCode.NOT_COMPARABLE : ExitCode.FAILED);
    }

    /** Compares a release with the one before. A history only informs, so it has no limits and every release passes. */
    private static Judged compared(Optional<MeasuredRelease> before, MeasuredRelease release) {
        Optional<Baseline> earlier =
                before.map(known -> new Baseline.Present(known.version(), Recorded.of(known.cost())));
        return new Judged(release.cost(), earlier, Optional.empty(), List.of(), List.of(), new Verdict.Pass());
    }
}
