package dev.postage.report.measure;

import dev.postage.report.cost.Expectation;
import dev.postage.report.runs.RunSet;
import dev.postage.report.verdict.Judged;
import java.util.function.Function;

/** Chooses the {@link RunStrategy} that a series describes for a scenario. */
record Strategies(RunSeries series, Expectation expectation, boolean hasDeliveryPoint) {
    /** The lowest and highest of fewer measurements say little about their spread. */
    private static final int MEASUREMENTS_FOR_SPREAD = 3;

    static Strategies of(RunSeries series, PlannedScenario planned) {
        return new Strategies(
                BenchmarkRuns.following(series, planned),
                planned.scenario().expectation(),
                planned.plan().hasDeliveryPoint());
    }

    /** The runs that are made in any case. */
    RunStrategy withoutRetries() {
        boolean needsSpread = series.confirmed() && expectation == Expectation.VARIES && series.measurements() == 1;
        return new Repeated(measurement(), needsSpread ? MEASUREMENTS_FOR_SPREAD : series.measurements());
    }

    /**
     * The runs that are made in any case, followed by further runs if the JVMs disagree.
     *
     * @param judge checks a measurement against the scenario's limits
     */
    RunStrategy withRetries(Function<RunSet, Judged> judge) {
        if (checksItself()) {
            return new RetryUntilDecided(withoutRetries(), series.lengths(), expectation == Expectation.OPEN, judge);
        }
        return series.prove() ? new ReplaceOutliers(withoutRetries(), series.lengths()) : withoutRetries();
    }

    /** Whether a single measurement has to show that it is exact. Several check each other, and what varies needs no check. */
    boolean checksItself() {
        return expectation != Expectation.VARIES && series.measurements() == 1 && !series.prove();
    }

    private RunStrategy measurement() {
        if (series.oneJvm()) {
            return new SingleJvm(series.lengths(), series.confirmed());
        }
        return checksItself()
                ? new WithControls(series.lengths(), hasDeliveryPoint)
                : new EachOnce(series.lengths(), series.prove());
    }
}
