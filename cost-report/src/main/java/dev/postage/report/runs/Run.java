package dev.postage.report.runs;

import dev.postage.agent.counts.Handovers;
import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.RawCounts;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;

/**
 * The counts of one fresh JVM that ran one scenario with a given number of deliveries.
 *
 * @param n how many deliveries it handled, at least 1
 * @param whole selected threads from the start of counting to the end of the JVM
 * @param window the same during the deliveries; empty without a delivery point
 * @param live what the program kept alive after its last delivery; empty if that was not measured
 */
public record Run(
        long n,
        Tally whole,
        Optional<DeliveryWindow> window,
        ThreadActivity activity,
        RunScope scope,
        Optional<LiveMemory> live) {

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
        return with(metadata().with(fingerprint().with(more)));
    }

    public Run with(RunMetadata other) {
        return new Run(n, whole, window, activity, scope.with(other, scope.coverage()), live);
    }

    /** This run with the costs of its single messages. */
    public Run with(SteadyMessages messages) {
        ThreadActivity more = new ThreadActivity(
                activity.totals(),
                activity.paths(),
                activity.handovers(),
                activity.elsewhere(),
                activity.peers(),
                activity.iterations(),
                Optional.of(messages));
        return new Run(n, whole, window, more, scope, live);
    }

    /** This run with the live memory of another JVM that handled as many deliveries, or with the reasons why that has none. */
    Run withLiveMemoryOf(Run other) {
        return new Run(n, whole, window, activity, scope.withUncountedMetricsOf(other.scope), other.live);
    }

    /**
     * This run as if the JVM had exited after an earlier delivery. Only the work during the deliveries is known.
     *
     * @return empty if the agent did not read its counters after that delivery
     */
    Optional<Run> upTo(long delivery) {
        Tally tally = beginnings().get(delivery);
        if (tally == null) {
            return Optional.empty();
        }
        DeliveryWindow start =
                new DeliveryWindow(tally, beginnings().headMap(delivery), Optional.empty(), Optional.empty());
        ThreadActivity known = new ThreadActivity(
                activity.totals(),
                activity.paths(),
                activity.handovers(),
                UncountedMethods.NONE,
                Peers.NONE,
                Optional.empty(),
                Optional.empty());
        return Optional.of(new Run(delivery, tally, Optional.of(start), known, scope, Optional.empty()));
    }

    /** As in {@link DeliveryWindow}; empty without a delivery point. */
    public SortedMap<Long, Tally> beginnings() {
        return window.map(DeliveryWindow::beginnings).orElse(Collections.emptySortedMap());
    }

    /** As in {@link DeliveryWindow}; empty without a delivery point. */
    public Optional<Middle> middle() {
        return window.flatMap(DeliveryWindow::middle);
    }

    public RunMetadata metadata() {
        return scope.metadata();
    }

    /** The conditions that the numbers depend on. */
    public Fingerprint fingerprint() {
        return metadata().fingerprint();
    }

    /** Whether it handed work to other threads that is missing from its counts. */
    public boolean lacksHandedOverWork() {
        return !handedOver().equals(Handovers.NONE) || metadata().warnings().pendingTasks() > 0;
    }

    /** The work that all of its deliveries handed to other threads without being followed. */
    Handovers handedOver() {
        return activity.handovers().getOrDefault(n, Handovers.NONE);
    }

    /**
     * The deliveries that the agent saw; empty without a delivery point, in which case the requested number is assumed.
     */
    public OptionalLong seen() {
        return window.isPresent() ? OptionalLong.of(n) : OptionalLong.empty();
    }

    /** The bytes of the whole run, compared with the JVM's own figure. */
    public ByteCheck bytes() {
        return ByteCheck.of(activity.totals().values());
    }

    /** The bytes of {@link #measured}, compared with the JVM's own figure. */
    public ByteCheck measuredBytes() {
        return window.flatMap(DeliveryWindow::bytes).orElseGet(this::bytes);
    }

    /** The counts that the steady cost is computed from: the window if there is one, or else the whole run. */
    public Tally measured() {
        return window.map(DeliveryWindow::tally).orElse(whole);
    }
}
