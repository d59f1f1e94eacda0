package dev.postage.report.runs;

import dev.postage.agent.counts.Handovers;
import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.RawCounts;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The counts of one fresh JVM that ran one scenario with a given number of deliveries.
 *
 * @param n deliveries asked for, at least 1
 * @param deliveries deliveries handled, equal to {@code n}
 * @param whole selected threads from the start of counting to the end of the JVM
 * @param window selected threads from the start of the first delivery to the end of the last; empty without a delivery
 *     point
 * @param beginnings selected threads from the start of the first delivery to the end of the d-th, by d, for every d
 *     below {@code n} after which the agent read its counters; empty without a delivery point
 * @param middle the middle half of the deliveries; empty without a delivery point, or with fewer than four deliveries
 * @param windowBytes the window's bytes, compared with the JVM's own figure; empty without a delivery point
 * @param threads every thread by name, selected or not
 * @param paths the same counts of selected threads by call path; empty unless they were requested
 * @param coverage what the numbers cover
 * @param fingerprint the conditions that they depend on
 * @param handovers work handed to other threads and not followed, by the number of deliveries that had ended
 * @param extraMetrics the labels of the metrics that were counted besides the standard ones
 * @param uncountedMetrics why built-in metrics could not be counted, by label
 * @param live what the program kept alive after its last delivery; empty if that was not measured
 * @param work the kinds of work in each method, for the time estimate
 * @param elsewhere the methods of the threads that are not selected, over the whole run
 * @param peers the measured time that the selected threads waited for peers
 */
public record Run(
        long n,
        long deliveries,
        Tally whole,
        Optional<Tally> window,
        SortedMap<Long, Tally> beginnings,
        Optional<Middle> middle,
        Optional<ByteCheck> windowBytes,
        SortedMap<String, ThreadTotals> threads,
        CallPaths paths,
        Coverage coverage,
        Fingerprint fingerprint,
        SortedMap<Long, Handovers> handovers,
        List<String> extraMetrics,
        SortedMap<String, String> uncountedMetrics,
        Optional<LiveMemory> live,
        MethodWork work,
        UncountedMethods elsewhere,
        Peers peers) {

    public Run {
        beginnings = Collections.unmodifiableSortedMap(new TreeMap<>(beginnings));
        threads = Collections.unmodifiableSortedMap(new TreeMap<>(threads));
        handovers = Collections.unmodifiableSortedMap(new TreeMap<>(handovers));
        extraMetrics = List.copyOf(extraMetrics);
        uncountedMetrics = Collections.unmodifiableSortedMap(new TreeMap<>(uncountedMetrics));
    }

    /**
     * Reads a run that was given a delivery point.
     *
     * @param n deliveries asked for, at least 1
     * @param counts what the agent wrote
     * @param filter the threads that do the work
     * @throws RunException if the number of deliveries is not {@code n}, if nothing was counted in the window, if the
     *     window did not open or close, or if the records contradict each other
     */
    public static Run withDeliveryPoint(long n, RawCounts counts, ThreadFilter filter) throws RunException {
        return new RunReader(n, counts, filter).withDeliveryPoint();
    }

    /**
     * Reads a run without a delivery point: it is assumed to have handled {@code n} deliveries.
     *
     * @param n deliveries asked for, at least 1
     * @param counts what the agent wrote
     * @param filter the threads that do the work
     * @throws RunException if nothing was counted or if the records contradict each other
     */
    public static Run whole(long n, RawCounts counts, ThreadFilter filter) throws RunException {
        // listeners that the agent knows by their annotations count as deliveries that nobody asked for
        ThreadFilter all = filter.isByDeliveries() ? ThreadFilter.standard() : filter;
        return new RunReader(n, counts, all).whole();
    }

    /** This run with more entries in its fingerprint, such as the digest of the class path. */
    public Run withFingerprint(Map<String, String> more) {
        return new Run(
                n,
                deliveries,
                whole,
                window,
                beginnings,
                middle,
                windowBytes,
                threads,
                paths,
                coverage,
                fingerprint.with(more),
                handovers,
                extraMetrics,
                uncountedMetrics,
                live,
                work,
                elsewhere,
                peers);
    }

    /** This run with the live memory of another JVM that handled as many deliveries, or with the reasons why that has none. */
    Run withLiveMemoryOf(Run other) {
        TreeMap<String, String> uncounted = new TreeMap<>(uncountedMetrics);
        other.uncountedMetrics.forEach(uncounted::putIfAbsent);
        return new Run(
                n,
                deliveries,
                whole,
                window,
                beginnings,
                middle,
                windowBytes,
                threads,
                paths,
                coverage,
                fingerprint,
                handovers,
                extraMetrics,
                uncounted,
                other.live,
                work,
                elsewhere,
                peers);
    }

    /**
     * This run as if the JVM had exited after an earlier delivery. Only the work during the deliveries is known.
     *
     * @return empty if the agent did not read its counters after that delivery
     */
    Optional<Run> upTo(long delivery) {
        return Optional.ofNullable(beginnings.get(delivery))
                .map(tally -> new Run(
                        delivery,
                        delivery,
                        tally,
                        Optional.of(tally),
                        beginnings.headMap(delivery),
                        Optional.empty(),
                        Optional.empty(),
                        threads,
                        paths,
                        coverage,
                        fingerprint,
                        handovers,
                        extraMetrics,
                        uncountedMetrics,
                        Optional.empty(),
                        work,
                        UncountedMethods.NONE,
                        Peers.NONE));
    }

    /** Whether it handed work to other threads that is missing from its counts. */
    public boolean lacksHandedOverWork() {
        return !handedOver().equals(Handovers.NONE) || fingerprint.entries().containsKey(Observations.PENDING_TASKS);
    }

    /** The work that all of its deliveries handed to other threads without being followed. */
    Handovers handedOver() {
        return handovers.getOrDefault(n, Handovers.NONE);
    }

    /**
     * The deliveries that the agent saw; empty without a delivery point, in which case the requested number is assumed.
     */
    public OptionalLong seen() {
        return window.isPresent() ? OptionalLong.of(deliveries) : OptionalLong.empty();
    }

    /** The bytes of the whole run, compared with the JVM's own figure. */
    public ByteCheck bytes() {
        return ByteCheck.of(threads.values());
    }

    /** The bytes of {@link #measured}, compared with the JVM's own figure. */
    public ByteCheck measuredBytes() {
        return windowBytes.orElseGet(this::bytes);
    }

    /** The counts that the steady cost is computed from: the window if there is one, or else the whole run. */
    public Tally measured() {
        return window.orElse(whole);
    }
}
