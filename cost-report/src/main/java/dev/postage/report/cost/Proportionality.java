package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LoopIterations;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Run;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the counts of three runs without a delivery point grow linearly with the number of messages. Noise
 * affects a single JVM, so it would move a method's counts off the straight line through all three runs. Libraries warm
 * up during their first messages, so the {@link LoopIterations} of the largest run can replace the run with one
 * message.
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
     * Whether the runs make control runs unnecessary. Each method must cost the same in the last two runs, or else its
     * cost per message between them must equal that between the two runs before, or its cost per iteration in the
     * largest run. This must hold for all metrics, because only control runs would show how much a metric varies.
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
