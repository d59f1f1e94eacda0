package dev.postage.report.runs;

import dev.postage.report.runs.RunException.Reason;
import java.util.List;
import java.util.stream.Collectors;

/** Checks that runs are similar enough for their difference to mean something: same conditions, ascending sizes. */
final class RunSetValidator {
    private RunSetValidator() {}

    static void check(List<Run> runs) throws RunException {
        if (runs.size() < 2) {
            throw unmatched("a steady cost needs at least two runs, but got " + runs.size());
        }
        for (int index = 1; index < runs.size(); index++) {
            checkPair(runs.get(index - 1), runs.get(index));
        }
    }

    static void checkSteps(List<Run> runs) throws RunException {
        if (runs.size() < 3) {
            throw unmatched("checking linearity needs at least three runs, but got " + runs.size());
        }
        long low = runs.get(runs.size() - 3).n();
        long middle = runs.get(runs.size() - 2).n();
        long high = runs.getLast().n();
        if (high - middle != middle - low) {
            throw unmatched("runs of " + low + ", " + middle + " and " + high
                    + " deliveries are not evenly spaced: the last should have " + (middle + middle - low));
        }
    }

    static void checkRepeated(List<Run> runs, Run control) throws RunException {
        for (Run run : runs) {
            if (run.n() == control.n()) {
                checkConditions(run, control);
                return;
            }
        }
        throw unmatched("the control run has " + control.n() + " deliveries, but must repeat one of the runs: "
                + runs.stream().map(run -> Long.toString(run.n())).collect(Collectors.joining(", ")));
    }

    private static void checkPair(Run earlier, Run later) throws RunException {
        if (earlier.n() >= later.n()) {
            throw unmatched("runs must be in ascending order, but the run of " + earlier.n()
                    + " deliveries comes before the run of " + later.n());
        }
        if (earlier.window().isPresent() != later.window().isPresent()) {
            throw unmatched("only one of the runs of " + earlier.n() + " and " + later.n()
                    + " deliveries has a delivery point. Set it for both or for neither");
        }
        checkConditions(earlier, later);
    }

    static void checkConditions(Run earlier, Run later) throws RunException {
        List<Fingerprint.Difference> differences = earlier.fingerprint().differencesTo(later.fingerprint()).stream()
                .filter(difference -> !difference.name().equals(Fingerprint.JDK_CLASSES))
                .toList();
        if (!differences.isEmpty()) {
            throw unmatched("the runs of " + earlier.n() + " and " + later.n()
                    + " deliveries had different conditions: "
                    + differences.stream().map(RunSetValidator::sentence).collect(Collectors.joining(", "))
                    + ". Run the scenario again");
        }
    }

    private static String sentence(Fingerprint.Difference difference) {
        return difference.name() + " was " + difference.before().orElse("absent") + " and then "
                + difference.now().orElse("absent");
    }

    static RunException unmatched(String message) {
        return new RunException(Reason.UNMATCHED_RUNS, message);
    }
}
