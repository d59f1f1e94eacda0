package dev.postage.report.cost.lines;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.SourceNames;
import java.util.Collections;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cost of a source line as a baseline keeps it. It has no line number, so moving the line changes nothing. All counts are
 * totals over the messages of the steady cost.
 *
 * @param method such as {@code Tariff.fee}: without package, parameters, and the numbers of lambdas and anonymous classes
 * @param digest of the line's bytecode; lines with the same code have the same digest
 * @param instructions that the line itself executes
 * @param actions by action, what the line allocates and what the JDK and libraries do for it
 */
public record RecordedLine(String method, String digest, long instructions, SortedMap<String, Counts> actions) {
    /** An order that does not depend on the positions of the lines. */
    public static final Comparator<RecordedLine> ORDER = Comparator.comparing(RecordedLine::method)
            .thenComparing(RecordedLine::digest)
            .thenComparing(RecordedLine::total, Counts.BY_COST);

    public RecordedLine {
        actions = Collections.unmodifiableSortedMap(new TreeMap<>(actions));
    }

    /** The {@link #method()} of the lines in a method, given the binary name of its class and its name in the class file. */
    public static String nameOf(String className, String method) {
        return SourceNames.withoutPackage(className) + "." + SourceNames.stable(method);
    }

    /** The same line in another method. */
    public RecordedLine movedTo(String otherMethod) {
        return new RecordedLine(otherMethod, digest, instructions, actions);
    }

    /** The line's instructions and all of its actions. Other lines that it calls are not included. */
    public Counts total() {
        return actions.values().stream().reduce(new Counts(instructions, 0, 0), Counts::plus);
    }

    /** What the line spends on this action; zero if it does not perform it. */
    public Counts action(String action) {
        return actions.getOrDefault(action, Counts.ZERO);
    }

    /** The same line with all counts at zero. */
    public RecordedLine withoutCost() {
        return new RecordedLine(method, digest, 0, new TreeMap<>());
    }

    /** The same line with these counts added to one action. */
    public RecordedLine plus(String action, Counts counts) {
        SortedMap<String, Counts> more = new TreeMap<>(actions);
        more.merge(action, counts, Counts::plus);
        return new RecordedLine(method, digest, instructions, more);
    }
}
