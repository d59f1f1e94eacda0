package dev.postage.report.baseline;

import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Operations;
import java.util.Set;

/**
 * The rules that apply to a scenario's entry. An entry has no version of its own, so its content shows its age.
 *
 * @param pricesDirectBuffers whether its estimate of time includes direct buffers
 * @param pricesVirtualThreads whether that estimate tells virtual threads from platform threads
 * @param weighsTime whether a shorter estimate can make up for more instructions
 * @param allowsSpinning whether it is a benchmark that is judged even if it spins, with room for its erratic counts
 * @param retainsStaleEntries whether its retained memory may include the stale entries of weak maps
 */
public record EntryRules(
        boolean pricesDirectBuffers,
        boolean pricesVirtualThreads,
        boolean weighsTime,
        boolean allowsSpinning,
        boolean retainsStaleEntries) {

    /**
     * The condition that marks an entry whose retained memory has no stale entries. One that retains nothing needs
     * none.
     */
    static final String WITHOUT_STALE = Fingerprint.PROGRAM + "withoutStaleEntries";
    /** The digests of the released price tables that have only one kind of thread. */
    private static final Set<String> WITHOUT_VIRTUAL_THREADS = Set.of("d9e9d57a", "4d02e03b");

    /** The rules under which this entry was saved. */
    public static EntryRules of(Recorded entry) {
        return new EntryRules(
                entry.figures().metrics().stream().anyMatch(metric -> metric.type() == MetricType.BYTES_DIRECT),
                !WITHOUT_VIRTUAL_THREADS.contains(entry.prices()),
                entry.defaultLimits().stream().anyMatch(limit -> limit.metric().equals(MetricId.time())),
                entry.fingerprint().entries().containsKey(Operations.PER_DELIVERY)
                        && !entry.fingerprint().entries().containsKey(Operations.SPIN_CHECKED),
                retains(entry.figures()) && !entry.fingerprint().entries().containsKey(WITHOUT_STALE));
    }

    static boolean retains(Figures figures) {
        return figures.steady().extra(MetricType.RETAINED_BYTES.key()) > 0;
    }
}
