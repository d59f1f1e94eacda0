package dev.postage.report.cost.code.loops;

import dev.postage.report.cost.lines.LineCost;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * A use of a database or server that a loop of the main code may repeat for each item.
 *
 * @param certain whether it is of its kind, and is made for each item. No if it only matters to {@link LoopHistory}
 * @param tested whether a test has made it in that loop
 * @param home the method with the loop, by a name that is the same at every commit
 * @param lines the calls from the one in the loop to the one that reads or writes; at least one
 * @param callee the method that the last line calls, such as {@code OrderRepository.findById}
 * @param subject tells it from the other uses in that loop, at any commit
 * @param statements the SQL that it was seen to run, or else that of its declaration
 * @param generatedFrom the interface from which one of these methods was generated, as {@code OrderMapper.toView}
 */
public record ItemCall(
        Kind kind,
        Answer certain,
        boolean tested,
        String home,
        LineCost loop,
        List<LineCost> lines,
        String callee,
        String subject,
        SortedSet<String> statements,
        Optional<String> generatedFrom) {

    /** The doubt about a look-up whose entities were loaded before. Such code already follows the usual advice. */
    public static final Answer PRELOADED =
            Answer.unknown("whether it ever runs a query, because earlier code loads such entities");

    /** The subject of a lazy load whose field the code does not show. */
    static final String ANY_ASSOCIATION = "(an association)";

    /** What it does for each item. */
    public enum Kind {
        QUERY,
        LAZY_ASSOCIATION,
        REQUEST,
        WRITE
    }

    public boolean reads() {
        return kind != Kind.WRITE;
    }

    /** The line that reads or writes. */
    public LineCost last() {
        return lines.get(lines.size() - 1);
    }

    /** The name of the first method outside that of the loop on its way. */
    public String firstCall() {
        return lines.stream()
                .filter(line ->
                        !home.endsWith("#" + line.method()) || !line.className().equals(loop.className()))
                .map(LineCost::method)
                .findFirst()
                .orElse(callee);
    }

    /** Whether the project itself declares the callee, as a repository or a mapper does. */
    public boolean isDeclaredByProject() {
        return subject.equals(callee);
    }

    /** What a later comparison knows it by. */
    public String trace() {
        return home + " " + subject;
    }

    /** The traces of those that read, and the statements that tests have seen them run. */
    public static List<String> traces(List<ItemCall> calls) {
        return calls.stream()
                .filter(ItemCall::reads)
                .flatMap(call ->
                        Stream.concat(Stream.of(call.trace()), call.tested ? call.statements.stream() : Stream.empty()))
                .toList();
    }
}
