package dev.postage.calibration.workload;

import java.util.concurrent.Callable;

/**
 * A named workload that has not been set up yet.
 *
 * @param name identifies the workload in the stored counts and times
 * @param setUp creates a new instance, which the caller must close
 */
public record Definition(String name, Role role, WarmUp warmUp, Callable<Workload> setUp) {

    /** Defines a workload of real code that the prices are fitted to. */
    public static Definition fit(String name, WarmUp warmUp, Callable<Workload> setUp) {
        return new Definition(name, Role.FIT, warmUp, setUp);
    }

    /** Defines a workload that isolates one kind of work, so that the fit can determine its price. */
    public static Definition mechanism(String name, Callable<Workload> setUp) {
        return fit(name, WarmUp.SHORT, setUp);
    }

    /** Defines a workload that the fit never sees. */
    public static Definition heldOut(String name, WarmUp warmUp, Callable<Workload> setUp) {
        return new Definition(name, Role.HELD_OUT, warmUp, setUp);
    }
}
