package dev.postage.report.runs;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What is known about a measurement besides its counts. {@link StoredMetadata} reads and writes it.
 *
 * @param serviceRow empty unless the measurement is one of the results of a service under load
 */
public record RunMetadata(
        Fingerprint fingerprint,
        Observations observations,
        Warnings warnings,
        Optional<ServiceRow> serviceRow,
        Markers markers) {
    /**
     * Why the agent may have missed work.
     *
     * @param pendingTasks how many followed tasks had not run when the program ended
     * @param libraries sentences about versions of libraries that the agent does not support
     */
    public record Warnings(long pendingTasks, Optional<String> libraries) {}

    /**
     * How an entry of a baseline was saved. A run has none of these.
     *
     * @param converted whether it comes from an older version of the format
     * @param declaredToVary whether the scenario was declared to vary, and was recorded with its spread
     * @param strict whether the user asked for the strict default limits
     * @param sharedTotals the steady totals of a test in a shared JVM, if they differed from those in its own
     */
    public record Markers(boolean converted, boolean declaredToVary, boolean strict, Optional<Counts> sharedTotals) {
        public Markers asStrict() {
            return new Markers(converted, declaredToVary, true, sharedTotals);
        }
    }

    public RunMetadata with(Fingerprint other) {
        return new RunMetadata(other, observations, warnings, serviceRow, markers);
    }

    public RunMetadata with(Markers other) {
        return new RunMetadata(fingerprint, observations, warnings, serviceRow, other);
    }

    RunMetadata with(ServiceRow row) {
        return new RunMetadata(fingerprint, observations, warnings, Optional.of(row), markers);
    }

    public RunMetadata observing(UnaryOperator<Observations> change) {
        return new RunMetadata(fingerprint, change.apply(observations), warnings, serviceRow, markers);
    }

    /** The conditions that differ, including the service's row. Differences in the program are left out. */
    public List<Fingerprint.Difference> changedConditions(RunMetadata later) {
        return new Fingerprint(StoredMetadata.write(this))
                .differencesTo(new Fingerprint(StoredMetadata.write(later))).stream()
                        .filter(difference -> difference.subject() != Fingerprint.Subject.PROGRAM)
                        .toList();
    }
}
