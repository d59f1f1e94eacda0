package dev.postage.report.measure;

import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.CallPaths;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Observations;
import dev.postage.report.runs.Observations.DateRead;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.TimeEstimate;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives a measured call tree its final shape.
 *
 * @param listener is told what the tree cannot show
 */
record TreeRecorder(String scenario, TreeShape shape, Listener listener) {

    /** @param timed whether the paths get an estimate of time, which only holds for a steady cost */
    RecordedTree recorded(long messages, Run run, CallTree tree, boolean timed) {
        CallTree folded = shape.foldRecursion() ? tree.withoutRecursion() : tree;
        CallTree shown =
                timed ? run.scope().work().priced(folded) : folded.map((_, counts) -> TimeEstimate.withoutWork(counts));
        List<String> metrics = new ArrayList<>(run.scope().extraMetrics());
        if (timed) {
            metrics.add(TimeEstimate.LABEL);
        }
        if (shown.calls().stream().anyMatch(call -> call.method().equals(CallPaths.LIMIT_REACHED))) {
            listener.note("The call paths were too many or too deep. Calls beyond the limit are counted per method,"
                    + " without their path.");
        }
        noteWhatTheTreeCannotShow(run);
        return new RecordedTree(
                scenario,
                messages * run.fingerprint().operationsPerDelivery(),
                run.fingerprint().unit().label(),
                "JDK " + run.fingerprint().javaVersion(),
                shown,
                MetricId.standardAnd(metrics));
    }

    private void noteWhatTheTreeCannotShow(Run run) {
        Observations seen = run.metadata().observations();
        if (seen.read(DateRead.Fixed.class)) {
            listener.note("The program read a fixed date, " + Observations.FIXED_DATE + ".");
        } else if (seen.read(DateRead.Real.class)) {
            listener.note("The program read the real date.");
        }
        if (!seen.randomClasses().isEmpty()) {
            listener.note("It draws the same random numbers in every run. If it stores them as IDs, they collide.");
        }
        if (run.lacksHandedOverWork()) {
            listener.note("Some tasks that were handed to other threads never ran, so they are not included.");
        }
    }
}
