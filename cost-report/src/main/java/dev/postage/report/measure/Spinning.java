package dev.postage.report.measure;

import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Owners;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.Tally;
import dev.postage.report.runs.ThreadFilter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Recognises a benchmark that spins while it waits for another thread. The scheduler decides how often its loop runs, so the same
 * operations take very different numbers of instructions in each JVM, whereas seeded random numbers repeat. The JDK only spins briefly
 * before it blocks, so the loop is in other code.
 */
public final class Spinning {
    /** Why such a benchmark has no cost. */
    public static final String REASON = "it spins while it waits for another thread";

    /** What a branch that depends on another thread may add to a method, for each operation. */
    private static final long INSTRUCTIONS_PER_RACE = 20;

    /**
     * What entering and leaving a blocking call may add to a method, since a quick answer makes that call unnecessary.
     */
    private static final long INSTRUCTIONS_PER_BLOCKING_CALL = 100;

    /** Less variation than this fraction of the cost leaves the default limits enough room. */
    private static final int HARMLESS_DIVISOR = 100;

    /** Code that yields less often only does so when it meets contention. */
    private static final int OPERATIONS_PER_YIELD = 2;

    /** No answer ends a sleep, so a loop that sleeps a varying number of times is polling. */
    private static final Pattern BLOCKING = Pattern.compile(".*#(park|wait)\\w*|sun\\.nio\\.ch\\..*");

    private static final Pattern YIELDING = Pattern.compile("java\\.lang\\.Thread#yield0?");

    private Spinning() {}

    static String reason(MethodKey loop) {
        return REASON + ", in " + loop.qualifiedName();
    }

    /** The method that spins in these runs of one scenario; empty unless that is a benchmark. */
    static Optional<MethodKey> in(List<Run> runs) {
        List<Run> suspects = runs.stream().filter(Spinning::isSuspect).toList();
        for (int i = 0; i < suspects.size(); i++) {
            for (Run earlier : suspects.subList(0, i)) {
                Optional<MethodKey> varying = varying(suspects.get(i), earlier);
                if (varying.isPresent()) {
                    return varying;
                }
            }
            Optional<MethodKey> yielding = yielding(suspects.get(i));
            if (yielding.isPresent()) {
                return yielding;
            }
        }
        return Optional.empty();
    }

    /** Whether a benchmark has other threads. Only its own has counts, but every thread that ran any code is listed. */
    static boolean isSuspect(Run run) {
        return run.fingerprint().isBenchmark()
                && run.beginnings().containsKey(1L)
                && run.activity().totals().keySet().stream()
                                .filter(name -> !ThreadFilter.isService(name))
                                .count()
                        > 1;
    }

    /** If both threads share a processor, a loop that yields runs once for each answer, and looks steady until they don't. */
    private static Optional<MethodKey> yielding(Run run) {
        Predicate<Long> often = calls -> calls * OPERATIONS_PER_YIELD >= run.n();
        // only the total says which native methods were called
        Map<MethodKey, Long> callers = new TreeMap<>();
        afterFirst(run)
                .methods()
                .forEach((method, counts) -> callers.put(method, counts.extra(MetricType.NATIVE_CALLS.key())));
        return often.test(nativeCalls(afterFirst(run).total(), YIELDING))
                ? largestOutsideJdk(callers, often)
                : Optional.empty();
    }

    /** Compares two JVMs between each two operations after which both read their counters. */
    private static Optional<MethodKey> varying(Run one, Run other) {
        SortedMap<Long, Tally> ones = readings(one);
        SortedMap<Long, Tally> others = readings(other);
        ones.keySet().retainAll(others.keySet());
        List<Long> marks = List.copyOf(ones.keySet());
        Map<MethodKey, Long> distances = new TreeMap<>();
        long allowed =
                INSTRUCTIONS_PER_RACE * ones.lastKey() * one.fingerprint().operationsPerDelivery();
        long distance = 0;
        long cost = 0;
        for (int i = 1; i < marks.size(); i++) {
            Tally first = ones.get(marks.get(i)).minus(ones.get(marks.get(i - 1)));
            Tally second = others.get(marks.get(i)).minus(others.get(marks.get(i - 1)));
            Tally difference = first.minus(second);
            difference
                    .methods()
                    .forEach((method, counts) -> distances.merge(method, Math.abs(counts.instructions()), Long::sum));
            allowed +=
                    INSTRUCTIONS_PER_BLOCKING_CALL * nativeCalls(first.total().plus(second.total()), BLOCKING);
            distance += Math.abs(difference.total().instructions());
            cost += first.total().instructions();
        }
        // a loop that only the first operation runs waits for a thread to start, which is not part of the steady cost
        distances.keySet().retainAll(afterFirst(one).methods().keySet());
        long most = allowed;
        return distance > cost / HARMLESS_DIVISOR
                ? largestOutsideJdk(distances, instructions -> instructions > most)
                : Optional.empty();
    }

    private static Tally afterFirst(Run run) {
        return run.measured().minus(run.beginnings().get(1L));
    }

    private static SortedMap<Long, Tally> readings(Run run) {
        SortedMap<Long, Tally> readings = new TreeMap<>(run.beginnings());
        readings.put(0L, new Tally(Counts.ZERO, new TreeMap<>(), new TreeMap<>()));
        readings.put(run.n(), run.measured());
        return readings;
    }

    private static long nativeCalls(Counts counts, Pattern methods) {
        return Items.of(counts, MetricType.NATIVE_CALLS.key()).entrySet().stream()
                .filter(calls -> methods.matcher(calls.getKey()).matches())
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private static Optional<MethodKey> largestOutsideJdk(Map<MethodKey, Long> amounts, Predicate<Long> isEnough) {
        Owners owners = Owners.standard();
        return amounts.entrySet().stream()
                .filter(amount -> isEnough.test(amount.getValue())
                        && !owners.ownerOf(amount.getKey().className()).equals(Owners.JDK))
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }
}
