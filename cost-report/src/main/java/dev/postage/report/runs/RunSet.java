package dev.postage.report.runs;

import dev.postage.agent.counts.Handovers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The runs of one scenario, in ascending order of deliveries: usually 1, N and 2N. The first is the cold run, and the
 * difference between the last two is the steady cost.
 *
 * @param runs two or more
 * @param further one more run at the same spacing, 3N, which shows whether the cost is linear; empty unless requested
 * @param controls repeats of the largest run, or of the last two, which reveal one-off disturbances; may be empty
 * @param disturbed runs that were discarded as outliers, because other runs of the same size agree with each other
 * @param oneJvm whether the smaller runs were read from the start of the largest, so that no second JVM confirms them
 */
public record RunSet(List<Run> runs, Optional<Run> further, List<Run> controls, List<Run> disturbed, boolean oneJvm) {

    public RunSet {
        runs = List.copyOf(runs);
        controls = List.copyOf(controls);
        disturbed = List.copyOf(disturbed);
    }

    /** A set without discarded runs. */
    public RunSet(List<Run> runs, Optional<Run> further, List<Run> controls) {
        this(runs, further, controls, List.of(), false);
    }

    /**
     * Creates a set of runs.
     *
     * @param runs two or more, strictly ascending in {@link Run#n()}
     * @throws RunException if there are fewer than two, if they do not ascend, if their fingerprints differ, or if only
     *     some have a window
     */
    public static RunSet of(List<Run> runs) throws RunException {
        return controlled(runs, List.of());
    }

    /**
     * Creates a set whose last run is the {@link #further} one.
     *
     * @param runs three or more, strictly ascending in {@link Run#n()}, with the last three evenly spaced
     * @throws RunException like {@link #of}, or if the steps differ
     */
    public static RunSet proving(List<Run> runs) throws RunException {
        RunSetValidator.check(runs);
        RunSetValidator.checkSteps(runs);
        int last = runs.size() - 1;
        return new RunSet(runs.subList(0, last), Optional.of(runs.get(last)), List.of());
    }

    /**
     * Creates a set with control runs, which repeat some of the others.
     *
     * @param runs two or more, strictly ascending in {@link Run#n()}
     * @param controls each with the same size as one of {@code runs}
     * @throws RunException like {@link #of}, or if a control matches no run
     */
    public static RunSet controlled(List<Run> runs, List<Run> controls) throws RunException {
        RunSetValidator.check(runs);
        for (Run control : controls) {
            RunSetValidator.checkRepeated(runs, control);
        }
        return new RunSet(runs, Optional.empty(), controls);
    }

    /**
     * Derives all runs from a single one, by treating its first deliveries as the smaller runs.
     *
     * @param largest a run with a delivery point
     * @param deliveries two or more, ascending, and ending with the size of {@code largest}
     * @throws RunException if the agent did not read its counters after one of them
     */
    public static RunSet within(Run largest, List<Long> deliveries) throws RunException {
        List<Run> runs = new ArrayList<>();
        for (long delivery : deliveries.subList(0, deliveries.size() - 1)) {
            Optional<Run> start = largest.upTo(delivery);
            if (start.isEmpty()) {
                throw RunSetValidator.unmatched("there are no counts after delivery " + delivery + " of " + largest.n()
                        + ": they are taken only at powers of ten and their doubles");
            }
            runs.add(start.get());
        }
        runs.add(largest);
        RunSetValidator.check(runs);
        return new RunSet(runs, Optional.empty(), List.of(), List.of(), true);
    }

    /**
     * This set with one more control run.
     *
     * @throws RunException if it matches no run, or was made under different conditions
     */
    public RunSet with(Run control) throws RunException {
        RunSetValidator.checkRepeated(runs, control);
        return new RunSet(runs, further, appended(controls, control), disturbed, oneJvm);
    }

    /**
     * This set with the live memory of one more JVM, whose counts are not used.
     *
     * @param other handled as many deliveries as one of {@link #runs}
     * @throws RunException if there is no such run, or it was made under other conditions
     */
    public RunSet withLiveMemoryOf(Run other) throws RunException {
        RunSetValidator.checkRepeated(runs, other);
        List<Run> completed = runs.stream()
                .map(run -> run.n() == other.n() ? run.withLiveMemoryOf(other) : run)
                .toList();
        return new RunSet(completed, further, controls, disturbed, oneJvm);
    }

    /**
     * This set without a run; a control run of the same size takes its place.
     *
     * @return empty if there is no such run
     */
    public Optional<RunSet> without(Run left) {
        List<Run> others = new ArrayList<>(controls);
        List<Run> kept = new ArrayList<>(runs);
        if (!others.remove(left)) {
            Optional<Run> substitute =
                    others.stream().filter(run -> run.n() == left.n()).findFirst();
            if (substitute.isEmpty() || !kept.contains(left)) {
                return Optional.empty();
            }
            others.remove(substitute.get());
            kept.set(kept.indexOf(left), substitute.get());
            if (oneJvm) {
                // the smaller runs were read from the start of the discarded one
                kept.replaceAll(run ->
                        run.n() < left.n() ? substitute.get().upTo(run.n()).orElse(run) : run);
            }
        }
        return Optional.of(new RunSet(kept, further, others, appended(disturbed, left), oneJvm));
    }

    /**
     * This set with a discarded run replaced by another.
     *
     * @param left one of {@link #all}
     * @throws RunException if the other was made under other conditions
     */
    public RunSet replacing(Run left, Run instead) throws RunException {
        RunSetValidator.checkRepeated(all(), instead);
        return new RunSet(
                runs.stream().map(run -> run.equals(left) ? instead : run).toList(),
                further.map(run -> run.equals(left) ? instead : run),
                controls,
                appended(disturbed, left),
                oneJvm);
    }

    private static List<Run> appended(List<Run> runs, Run last) {
        return Stream.concat(runs.stream(), Stream.of(last)).toList();
    }

    /** This set with a change to the metadata of its runs. */
    public RunSet withMetadata(UnaryOperator<RunMetadata> change) {
        List<Run> noted =
                runs.stream().map(run -> run.with(change.apply(run.metadata()))).toList();
        return new RunSet(noted, further, controls, disturbed, oneJvm);
    }

    /** The largest run and its controls, in the order in which they were made. */
    public List<Run> largest() {
        return repeated(upper());
    }

    /** The run and its control runs. */
    public List<Run> repeated(Run run) {
        return Stream.concat(Stream.of(run), controls.stream().filter(control -> control.n() == run.n()))
                .toList();
    }

    /** The run of the same size that the reported numbers come from. */
    public Run peer(Run other) {
        return all().stream()
                .filter(run -> run.n() == other.n())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("a run of " + other.n() + " deliveries"));
    }

    /**
     * Checks that repeated measurements of a scenario were made under the same conditions.
     *
     * @throws RunException if their fingerprints differ
     */
    public static void requireAlike(List<RunSet> repeats) throws RunException {
        for (RunSet repeat : repeats) {
            RunSetValidator.checkConditions(repeats.getFirst().upper(), repeat.upper());
        }
    }

    /** Every run that the reported numbers come from, including the further one. */
    public List<Run> all() {
        return Stream.concat(runs.stream(), further.stream()).toList();
    }

    /** Every run that was made, including control runs and discarded ones. */
    public List<Run> made() {
        return Stream.of(all(), controls, disturbed).flatMap(List::stream).toList();
    }

    /** The run with the fewest deliveries. */
    public Run cold() {
        return runs.getFirst();
    }

    /** The second largest run, which is subtracted to get the steady cost. */
    public Run lower() {
        return runs.get(runs.size() - 2);
    }

    /** The largest run. */
    public Run upper() {
        return runs.getLast();
    }

    /** How many deliveries the difference covers, at least 1: N for runs of 1, N and 2N. */
    public long messages() {
        return upper().n() - lower().n();
    }

    /**
     * The steady cost: the larger run minus the smaller one.
     *
     * @throws ArithmeticException if a difference exceeds 64 bits, which never happens with real runs
     */
    public Tally steady() {
        return upper().measured().minus(lower().measured());
    }

    /** How many tasks the messages of {@link #steady} handed to other threads, where they were not counted. */
    public long unfollowedTasks() {
        return steadyHandovers().tasks();
    }

    /** How many times those messages dispatched a coroutine to another thread without following the dispatcher. */
    public long unfollowedDispatches() {
        return steadyHandovers().dispatches();
    }

    private Handovers steadyHandovers() {
        return upper().handedOver().since(lower().handedOver());
    }

    /**
     * The further run minus the larger one, which equals {@link #steady()} if the cost is linear.
     *
     * @throws ArithmeticException if a difference exceeds 64 bits, which never happens with real runs
     */
    public Optional<Tally> beyond() {
        return further.map(run -> run.measured().minus(upper().measured()));
    }

    /** The built-in metrics that any of the runs could not count: the reasons, by label. */
    public SortedMap<String, String> uncountedMetrics() {
        TreeMap<String, String> reasons = new TreeMap<>();
        made().forEach(run -> run.scope().uncountedMetrics().forEach(reasons::putIfAbsent));
        return Collections.unmodifiableSortedMap(reasons);
    }

    /** The labels of the metrics that all runs counted besides the standard ones. */
    public List<String> extraMetrics() {
        Set<String> uncounted = uncountedMetrics().keySet();
        return upper().scope().extraMetrics().stream()
                .filter(label -> !uncounted.contains(label))
                .toList();
    }

    /** The metadata of the largest run. */
    public RunMetadata metadata() {
        return upper().metadata();
    }

    /** The fingerprint that all runs share. */
    public Fingerprint fingerprint() {
        return upper().fingerprint();
    }
}
