package dev.postage.report.cost.code.loops;

import dev.postage.report.cost.lines.LineCost;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * A use of a database or server that a loop of the main code repeats for each item.
 *
 * @param lines the calls from the one in the loop to the one that reads or writes; at least one
 * @param statements the SQL that it was seen to run
 * @param callee the method that the last line calls, such as {@code OrderRepository.findById}
 */
public record ItemCall(
        Kind kind, LineCost loop, List<LineCost> lines, SortedSet<String> statements, String callee, Clues clues) {
    /** What it does for each item. */
    public enum Kind {
        QUERY,
        LAZY_ASSOCIATION,
        REQUEST,
        WRITE
    }

    /**
     * What the tests have shown about calls that the class files alone don't explain.
     *
     * @param family that of the method with the loop
     * @param reading the callees outside the project that lead to the read
     * @param iterating those that run a function for each item
     */
    record Clues(String family, Set<String> reading, Set<String> iterating) {}

    public boolean reads() {
        return kind != Kind.WRITE;
    }

    /** The line that reads or writes. */
    public LineCost last() {
        return lines.get(lines.size() - 1);
    }

    /** The name of the method with its loop, without the numbers that a compiler gives. */
    public String home() {
        return clues.family;
    }

    /** What it reads: its statements, or else its callee. */
    public List<String> subjects() {
        return statements.isEmpty() ? List.of(callee) : List.copyOf(statements);
    }

    /** The home and the subjects of each one that reads. A later comparison knows them by these. */
    public static List<String> traces(List<ItemCall> calls) {
        return calls.stream()
                .filter(ItemCall::reads)
                .flatMap(call -> Stream.concat(Stream.of(call.home()), call.subjects().stream()))
                .toList();
    }
}
