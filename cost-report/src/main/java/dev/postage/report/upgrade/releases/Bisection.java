package dev.postage.report.upgrade.releases;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.launch.LaunchException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Searches a range of releases for the one that changed what a message costs. */
public record Bisection(ReleaseMeasurements releases, Steps steps) {

    /** Is notified of each step of the search. */
    public interface Steps {
        /**
         * A release was measured.
         *
         * @param metric the metric that the search follows
         */
        void measured(MeasuredRelease release, MetricId metric);

        /** A release could not be measured, and is left out. */
        void failed(String version, String reason);
    }

    /**
     * The release that changed the metric, and the one before it.
     *
     * @param from the cost per message with the release before
     * @param to the cost per message with the release that changed it
     */
    public record Found(String before, String after, MetricId metric, Amount from, Amount to) {
        /** Whether the release raised the cost; otherwise it lowered it. */
        public boolean grew() {
            return to.compareTo(from) > 0;
        }
    }

    /**
     * Finds the release at which the metric crosses the midpoint between the first release and the last, so that small steps and
     * noise do not mislead the search.
     *
     * @param all the releases to search, in ascending order
     * @param asked the metric to follow; by default the one that changed most between the first release and the last
     * @throws LaunchException if the first or last release cannot be measured, or if they cost the same
     */
    public Found among(List<String> all, Optional<MetricId> asked) throws LaunchException, InterruptedException {
        releases.measureBoth(all.getFirst(), all.getLast());
        MeasuredRelease lowest = releases.release(all.getFirst());
        MeasuredRelease highest = releases.release(all.getLast());
        MetricId metric = asked.orElseGet(() -> MostChanged.between(lowest.cost(), highest.cost()));
        requireMeasured(lowest, metric);
        requireMeasured(highest, metric);
        steps.measured(lowest, metric);
        steps.measured(highest, metric);
        requireStep(lowest, highest, metric);
        List<String> left = new ArrayList<>(all);
        while (left.size() > 2) {
            int middle = (left.size() - 1) / 2;
            Optional<MeasuredRelease> here = tried(left.get(middle), metric);
            if (!releases.isCurrent(lowest)) {
                // this release is more expensive than both ends, and has lowered the number of messages
                return among(all, Optional.of(metric));
            }
            if (here.isEmpty()) {
                left.remove(middle);
                continue;
            }
            steps.measured(here.get(), metric);
            boolean nearer = distance(lowest, here.get(), metric) < distance(here.get(), highest, metric);
            left = new ArrayList<>(nearer ? left.subList(middle, left.size()) : left.subList(0, middle + 1));
        }
        return new Found(
                left.get(0),
                left.get(1),
                metric,
                releases.release(left.get(0)).cost().steady(metric),
                releases.release(left.get(1)).cost().steady(metric));
    }

    /**
     * Measures a release. The program may fail with one in the middle of the range; the search then continues with its
     * neighbours.
     */
    private Optional<MeasuredRelease> tried(String version, MetricId metric) throws InterruptedException {
        try {
            MeasuredRelease release = releases.release(version);
            requireMeasured(release, metric);
            return Optional.of(release);
        } catch (LaunchException e) {
            releases.quote(version, e);
            steps.failed(version, e.getMessage());
            return Optional.empty();
        }
    }

    private static void requireMeasured(MeasuredRelease release, MetricId metric) throws LaunchException {
        if (metric.type().isMeasured()) {
            throw LaunchException.notComparable(metric.label()
                    + " depends on the machine's load, so it cannot be bisected. Compare two releases at a time");
        }
        if (!release.cost().metrics().contains(metric)) {
            throw LaunchException.notComparable((metric.displayName() + " was not measured with " + release.version()
                            + ". " + release.cost().uncountedMetrics().getOrDefault(metric.label(), ""))
                    .strip());
        }
    }

    /** A difference within the spread of either release is not a step. */
    private static void requireStep(MeasuredRelease lowest, MeasuredRelease highest, MetricId metric)
            throws LaunchException {
        boolean moved = Recorded.of(lowest.cost()).movedTo(Recorded.of(highest.cost()), Measure.steady(metric)) != 0;
        if (!moved) {
            String same = metric.type().isTime() ? "about as much time" : "as many " + metric.displayName();
            throw new LaunchException("a message costs " + same + " with " + lowest.version() + " as with "
                    + highest.version() + ": there is no change to bisect");
        }
    }

    private static long distance(MeasuredRelease one, MeasuredRelease other, MetricId metric) {
        return Math.abs(more(one, other, metric).difference());
    }

    private static Amount more(MeasuredRelease one, MeasuredRelease other, MetricId metric) {
        return other.cost().steady(metric).minus(one.cost().steady(metric));
    }
}
