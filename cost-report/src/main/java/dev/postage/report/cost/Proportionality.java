package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LoopIterations;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Run;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets three runs without a delivery point confirm each other. A disturbance hits one JVM, so it can't leave a method's counts on a
 * straight line through all three. Libraries warm up during their first messages, so the {@link LoopIterations} of the largest
 * run can replace the run of one.
 */
public final class Proportionality {
    /** How many runs are compared. */
    static final int RUNS = 3;

    private final Run first;
    private final Run lower;
    private final Run upper;

    private Proportionality(List<Run> runs) {
        first = runs.get(runs.size() - 3);
        lower = runs.get(runs.size() - 2);
        upper = runs.getLast();
    }

    /**
     * Whether the runs make control runs unnecessary: every method costs the same in the last two, or adds as much per message between
     * them as between the two before, or as in an iteration of the largest. That must hold for all metrics, because only
     * control runs would show how much one varies.
     *
     * @param runs two or more, ascending
     */
    public static boolean holds(List<Run> runs) {
        return runs.size() >= RUNS && runs.getFirst().window().isEmpty() && new Proportionality(runs).holds();
    }

    private boolean holds() {
        return Stream.of(lower, upper)
                .flatMap(run -> run.whole().methods().keySet().stream())
                .allMatch(this::holdsFor);
    }

    private boolean holdsFor(MethodKey method) {
        Counts earlier = counts(lower, method).minus(counts(first, method));
        Counts later = counts(upper, method).minus(counts(lower, method));
        long messages = upper.n() - lower.n();
        if (later.equals(Counts.ZERO)
                || earlier.map(value -> value * messages).equals(later.map(value -> value * (lower.n() - first.n())))) {
            return true;
        }
        Optional<LoopIterations> iterations = upper.activity().iterations();
        return iterations.isPresent() && iterations.get().match(method, later, messages);
    }

    private static Counts counts(Run run, MethodKey method) {
        return run.whole().methods().getOrDefault(method, Counts.ZERO);
    }
}
