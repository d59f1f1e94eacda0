package dev.postage.report.cost;

import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Discards a single disturbed JVM, as can happen on a busy machine, if at least three others agree on different counts.
 */
public final class OutlierFilter {
    private OutlierFilter() {}

    /** Whether all runs that can be compared have the same counts. */
    public static boolean agreed(RunSet runs) {
        return new ExactnessCheck(List.of(runs), List.of(runs.steady())).exactness() instanceof Exactness.Identical;
    }

    /** The runs without their single outlier; empty if there is none. */
    public static Optional<RunSet> of(RunSet runs) {
        return Stream.concat(runs.repeated(runs.lower()).stream(), runs.largest().stream())
                .flatMap(run -> without(runs, run).stream())
                .findFirst();
    }

    private static Optional<RunSet> without(RunSet runs, Run disturbed) {
        return runs.without(disturbed).filter(OutlierFilter::isControlled).filter(OutlierFilter::agreed);
    }

    /**
     * Whether the runs have enough control runs. With a delivery point, the first deliveries of the larger runs serve
     * as the control for the smaller run.
     */
    private static boolean isControlled(RunSet runs) {
        return runs.largest().size() > 1
                && (runs.upper().window().isPresent()
                        || runs.repeated(runs.lower()).size() > 1);
    }
}
