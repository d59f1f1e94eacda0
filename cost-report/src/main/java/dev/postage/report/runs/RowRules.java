package dev.postage.report.runs;

import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.ServiceCounts;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which rows a service under load gets.
 *
 * @param saved the names of the rows in the baseline, with the total; empty without one
 */
public record RowRules(Set<String> saved) {

    /** The rules of a measurement without a baseline. */
    public static final RowRules CURRENT = new RowRules(Set.of());

    /** A load may spread its messages over this many handlers. */
    private static final int MOST_MESSAGES_PER_CALL = 4;

    public RowRules {
        saved = Set.copyOf(saved);
    }

    /** The rules for further JVMs of a measurement, whose first JVM has shown these endpoints and handlers. */
    public static RowRules fixedTo(List<String> rows) {
        return new RowRules(
                Stream.concat(rows.stream(), Stream.of(ServiceRow.TOTAL)).collect(Collectors.toSet()));
    }

    /**
     * The rows that some rounds of the same size show. A handler that the agent has merely guessed needs to be called in step with
     * the messages. The calls of a timer or a socket's callback vary, and so would its row, so its work stays in the background.
     * With a baseline, the guessed rows are those that it has, so that the background holds the same work as it did then.
     */
    public Set<String> rowsOf(List<LoadRound> rounds) {
        return rounds.stream()
                .flatMap(round -> round.after().handled().entrySet().stream())
                .filter(row -> !row.getValue().isGuessed() || keepsGuess(HandlerRow.parent(row.getKey()), rounds))
                .map(row -> row.getKey())
                // a handler's row that appears later would bring its earlier requests along
                .filter(row -> !HandlerRow.is(row)
                        || rounds.getFirst().before().handled().containsKey(row))
                .collect(Collectors.toSet());
    }

    private boolean keepsGuess(String row, List<LoadRound> rounds) {
        return rounds.getLast().after().handled().containsKey(row)
                && (saved.isEmpty() ? isInStep(row, rounds) : isSaved(row));
    }

    private boolean isSaved(String row) {
        return saved.contains(row) || saved.contains(row.replace(ServiceCounts.FAILED, ""));
    }

    private static boolean isInStep(String row, List<LoadRound> rounds) {
        long calls = rounds.getFirst().requests(row);
        long n = rounds.getFirst().n();
        return mayBeInStep(calls, n)
                && (calls % n == 0 || n % calls == 0)
                && rounds.stream().allMatch(round -> round.requests(row) == calls);
    }

    /** Whether a handler has had enough calls for n messages to be theirs. */
    public static boolean mayBeInStep(long calls, long n) {
        return calls * MOST_MESSAGES_PER_CALL >= n;
    }
}
