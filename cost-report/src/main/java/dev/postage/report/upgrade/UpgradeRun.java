package dev.postage.report.upgrade;

import dev.postage.report.compare.ComparisonRun;
import dev.postage.report.compare.sides.EarlyVerdicts;
import dev.postage.report.compare.sides.Findings;
import dev.postage.report.compare.sides.SideMeter;
import dev.postage.report.console.ConsoleProgress;
import dev.postage.report.console.Invocation;
import dev.postage.report.console.ResultWriter;
import dev.postage.report.console.Session;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.measure.timing.SecondOpinion;
import dev.postage.report.measure.timing.Subject;
import dev.postage.report.result.Result;
import dev.postage.report.result.Timing;
import dev.postage.report.upgrade.releases.Bisection;
import dev.postage.report.upgrade.releases.ClientProgram;
import dev.postage.report.upgrade.releases.MeasuredRelease;
import dev.postage.report.upgrade.releases.ReleaseBenchmarks;
import dev.postage.report.upgrade.releases.ReleaseComparison;
import dev.postage.report.upgrade.releases.ReleaseHistory;
import dev.postage.report.upgrade.releases.ReleaseMeasurements;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs {@code postage upgrade} on releases of a library. Each method measures, writes the result, and returns the exit
 * code.
 */
public final class UpgradeRun {
    /** How many minor releases a history shows by default. */
    private static final int MINORS = 10;

    private final ComparisonRun run;
    private final LibrarySetup library;
    private final Session session;
    private final ResultWriter writer;
    private final MessageCount messages;

    public UpgradeRun(ComparisonRun run, LibrarySetup library) {
        this.run = run;
        this.library = library;
        this.session = run.session();
        this.writer = run.writer();
        this.messages = run.messages();
    }

    /**
     * Compares two releases of a library.
     *
     * @param versions the two releases, or one range in which to find the release that changed the cost most
     * @param bisected the metric to search the range by; by default the one that changed most
     * @param flame where to draw the change; the last run must then be twice the size of the one before
     * @throws LaunchException if a release cannot be found or measured
     * @throws IOException if a file cannot be written
     */
    public int compareReleases(
            List<String> versions,
            ScenarioPlan plan,
            List<ScopedLimit> limits,
            Optional<MetricId> bisected,
            Optional<Path> flame)
            throws LaunchException, IOException, InterruptedException {
        boolean range = versions.size() == 1;
        List<String> ends = range ? RangeSearch.ends(versions.getFirst()) : versions;
        List<MetricId> asked =
                Stream.concat(bisected.stream(), limited(limits).stream()).toList();
        messages.fixFor(limits);
        ReleaseMeasurements releases = library.releases(
                ends,
                plan.withMetrics(MetricId.requested(asked)),
                new RunSeries(messages.deliveries(), false, 1).measuring(asked),
                messages,
                session);
        Findings findings = findings(plan.name() + " on " + library.name() + " " + String.join(" and ", versions));
        Invocation command = run.typed();
        Result result;
        try {
            List<String> pair = ends;
            Optional<MetricId> drawn = bisected;
            if (range) {
                RangeSearch search = new RangeSearch(ends.get(0), ends.get(1), run.typed(), session.console());
                Bisection.Found found = search.search(releases, bisected);
                search.announce(library.name(), found);
                pair = List.of(found.before(), found.after());
                drawn = Optional.of(found.metric());
                command = search.comparing(found.before(), found.after());
            }
            ReleaseComparison comparison = ReleaseComparison.of(releases, pair.get(0), pair.get(1), limits, findings);
            if (flame.isPresent()) {
                new ReleaseFlame(session, messages)
                        .draw(
                                releases,
                                comparison,
                                drawn.filter(metric -> metric.type().belongsToMethods())
                                        .orElse(Metric.INSTRUCTIONS),
                                flame.get());
            }
            result = findings.unlessStopped(comparison
                    .draft()
                    .withTimings(run.timed() ? List.of(timing(releases, comparison)) : List.of())
                    .finish());
        } catch (Exception e) {
            if (!Findings.isStop(e)) {
                throw e;
            }
            result = findings.stopped();
        }
        int exitCode = run.write(result);
        if (writer.isVerbose() && flame.isEmpty() && exitCode == ExitCode.LIMIT_BREACHED.code()) {
            writer.terminal()
                    .println("\nDraw a flame graph of the change with: "
                            + new ReleaseFlame(session, messages).addedTo(command));
        }
        return exitCode;
    }

    /**
     * Compares the benchmarks that a JMH command line selects between two releases of a library.
     *
     * @param ownLength whether each case gets its own N
     * @throws LaunchException if a release cannot be found, or no case can be measured
     * @throws IOException if a file cannot be written
     */
    public int compareBenchmarks(List<String> versions, ScenarioPlan jmh, List<ScopedLimit> limits, boolean ownLength)
            throws LaunchException, IOException, InterruptedException {
        RunSeries series = new RunSeries(messages.deliveries(), false, 1);
        ReleaseMeasurements releases = library.releases(versions, jmh, series, messages, session);
        Findings findings = findings("benchmarks");
        Result result;
        try {
            result = findings.unlessStopped(new ReleaseBenchmarks(releases, ownLength)
                    .compare(versions.get(0), versions.get(1), limits, findings));
        } catch (Exception e) {
            if (!Findings.isStop(e)) {
                throw e;
            }
            result = findings.stopped();
        }
        return run.write(result);
    }

    private Findings findings(String subject) {
        return new Findings(new EarlyVerdicts(session.console()), List.of(subject));
    }

    private Timing timing(ReleaseMeasurements releases, ReleaseComparison comparison)
            throws LaunchException, InterruptedException {
        session.step("timing both releases");
        try (Engine engine = session.engine();
                ConsoleProgress progress = session.progress()) {
            return new SecondOpinion(engine, progress)
                    .compare(subject(releases, comparison.before()), subject(releases, comparison.after()));
        }
    }

    private Subject subject(ReleaseMeasurements releases, MeasuredRelease release) {
        return new Subject(release.plan(), messages.deliveries().getFirst(), () -> releases.prepare(release.version()));
    }

    /**
     * Shows what a message costs with each of several releases. The exit code is 1 if one of them cannot be measured, or else 4 if
     * only part of its work was counted.
     *
     * @param named the releases; empty for the newest of each of the last ten minor versions
     * @param metrics the metrics that need a request or further JVMs
     * @throws LaunchException if the releases cannot be found
     * @throws IOException if a file cannot be written
     */
    public int history(List<String> named, ScenarioPlan plan, List<MetricId> metrics)
            throws LaunchException, IOException, InterruptedException {
        ScenarioPlan counting =
                plan.atLargestSize().called(ClientProgram.VERSION).withMetrics(MetricId.requested(metrics));
        ReleaseMeasurements releases = library.releases(
                named,
                counting,
                SideMeter.quickestSeries(plan, messages.deliveries()).measuring(metrics),
                messages,
                session);
        Result result = ReleaseHistory.of(releases, named.isEmpty() ? releases.minors(MINORS) : named);
        writer.writeHistory(library.name().replaceFirst("[^:]*:", ""), result);
        return result.exitCode();
    }

    private static List<MetricId> limited(List<ScopedLimit> limits) {
        return limits.stream().map(scoped -> scoped.limit().measure().id()).toList();
    }
}
