package dev.postage.report.code.loops;

import dev.postage.report.runs.LineCost;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * A use of a database or server that a loop of the main code may repeat for each item.
 *
 * @param certain whether it is of its kind, and is made for each item. No if it only matters to {@link LoopHistory}
 * @param tested whether a test has made it in that loop
 * @param skippable whether it is conditional, or the loop can end before its last item
 */
public record ItemCall(Use use, Route route, Answer certain, boolean tested, boolean skippable) {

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

    /**
     * The use of a database or server.
     *
     * @param callee the method that the last line calls, such as {@code OrderRepository.findById}
     * @param subject distinguishes it from the other uses in that loop, at any commit
     * @param statements the SQL that it was seen to run, or else that of its declaration
     */
    public record Use(Kind kind, String callee, String subject, SortedSet<String> statements) {}

    /**
     * The way from a loop to a use.
     *
     * @param home the method with the loop, by a name that is the same at every commit
     * @param lines the calls from the one in the loop to the one that reads or writes; at least one
     * @param generatedFrom the interface from which one of these methods was generated, as {@code OrderMapper.toView}
     */
    public record Route(String home, LineCost loop, List<LineCost> lines, Optional<String> generatedFrom) {}

    public boolean reads() {
        return use.kind != Kind.WRITE;
    }

    /** The line that reads or writes. */
    public LineCost last() {
        return route.lines.getLast();
    }

    /** The name of the first method outside that of the loop on its way. */
    public String firstCall() {
        return route.lines.stream()
                .filter(line -> !route.home.endsWith("#" + line.method())
                        || !line.className().equals(route.loop.className()))
                .map(LineCost::method)
                .findFirst()
                .orElse(use.callee);
    }

    /** Whether the project itself declares the callee, as a repository or a mapper does. */
    public boolean isDeclaredByProject() {
        return use.subject.equals(use.callee);
    }

    /** What a later comparison knows it by. */
    public String trace() {
        return route.home + " " + use.subject;
    }

    /** The traces of those that read, and the statements that tests have seen them run. */
    public static List<String> traces(List<ItemCall> calls) {
        return calls.stream()
                .filter(ItemCall::reads)
                .flatMap(call -> Stream.concat(
                        Stream.of(call.trace()), call.tested ? call.use.statements.stream() : Stream.empty()))
                .toList();
    }

    String home() {
        return route.home;
    }
}
