package dev.postage.report.upgrade;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Phase;
import dev.postage.report.launch.LaunchException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the release that changed what a message costs. */
public final class Bisection {
    private final ReleaseMeasurements releases;
    private final Steps steps;

    /** Is told each release that has been measured. */
    public interface Steps {
        /**
         * One has been.
         *
         * @param metric the one that is looked at
         */
        void measured(MeasuredRelease release, Metric metric);

        /** One could not be, and is left out. */
        void failed(String version, String reason);
    }

    /** Two releases of which the later one did it, and what it changed most. */
    public record Found(String before, String after, Metric metric) {}

    public Bisection(ReleaseMeasurements releases, Steps steps) {
        this.releases = releases;
        this.steps = steps;
    }

    /**
     * The release by which a metric went more than half of the way between two others: smaller steps, and differences between
     * neighbours, are not taken for it.
     *
     * @param all the releases to search, in ascending order
     * @param asked the metric; without it the one that moved most between the two
     * @throws LaunchException also where the two cost the same
     */
    public Found among(List<String> all, Optional<Metric> asked) throws LaunchException, InterruptedException {
        MeasuredRelease lowest = releases.release(all.get(0));
        MeasuredRelease highest = releases.release(all.get(all.size() - 1));
        Metric metric = asked.orElseGet(() -> most(lowest, highest));
        steps.measured(lowest, metric);
        steps.measured(highest, metric);
        requireStep(lowest, highest, metric);
        List<String> left = new ArrayList<>(all);
        while (left.size() > 2) {
            int middle = (left.size() - 1) / 2;
            Optional<MeasuredRelease> here = tried(left.get(middle));
            if (here.isEmpty()) {
                left.remove(middle);
                continue;
            }
            steps.measured(here.get(), metric);
            boolean nearer = distance(lowest, here.get(), metric) < distance(here.get(), highest, metric);
            left = new ArrayList<>(nearer ? left.subList(middle, left.size()) : left.subList(0, middle + 1));
        }
        return new Found(left.get(0), left.get(1), metric);
    }

    /** A release in the middle may not run with the program: its neighbours tell as much. */
    private Optional<MeasuredRelease> tried(String version) throws InterruptedException {
        try {
            return Optional.of(releases.release(version));
        } catch (LaunchException e) {
            steps.failed(version, e.getMessage());
            return Optional.empty();
        }
    }

    /** What a message costs with two releases may differ by no more than it varies with one. */
    private static void requireStep(MeasuredRelease lowest, MeasuredRelease highest, Metric metric)
            throws LaunchException {
        boolean moved =
                Recorded.of(lowest.cost()).movedTo(Recorded.of(highest.cost()), new Measure(Phase.STEADY, metric)) != 0;
        if (!moved) {
            throw new LaunchException("a message costs as many " + metric.displayName() + " with " + lowest.version()
                    + " as with " + highest.version() + ": there is no step to find");
        }
    }

    private static long distance(MeasuredRelease one, MeasuredRelease other, Metric metric) {
        return Math.abs(more(one, other, metric).difference());
    }

    private static Amount more(MeasuredRelease one, MeasuredRelease other, Metric metric) {
        return other.cost().steady(metric).minus(one.cost().steady(metric));
    }

    /** The metric that moved most, measured by what it was. */
    private static Metric most(MeasuredRelease lowest, MeasuredRelease highest) {
        return Stream.of(Metric.values())
                .max((one, other) -> Double.compare(growth(lowest, highest, one), growth(lowest, highest, other)))
                .orElse(Metric.INSTRUCTIONS);
    }

    private static double growth(MeasuredRelease lowest, MeasuredRelease highest, Metric metric) {
        long before = Math.max(1, lowest.cost().steady(metric).difference());
        return (double) distance(lowest, highest, metric) / before;
    }
}
