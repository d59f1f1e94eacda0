package dev.postage.report.cost;

import dev.postage.report.runs.LineCost;
import java.util.List;
import java.util.Optional;

/**
 * What holds the memory that messages retain, according to two heap dumps. It has names from class files, and never a value from the heap.
 *
 * @param holders the structures that grow, the most likely cause of the breach first
 * @param problem why there are no holders
 */
public record Leaks(List<Holder> holders, Optional<String> problem) {
    public Leaks {
        holders = List.copyOf(holders);
    }

    /** The search failed for this reason. */
    public static Leaks failed(String problem) {
        return new Leaks(List.of(), Optional.of(problem));
    }

    /**
     * A structure that grows. Its amounts are totals over the messages of the steady cost.
     *
     * @param path the references from a root to the structure, without the insides of collections; not empty
     * @param directBytes the capacity of its direct buffers
     * @param addedAt the lines that add to it, as far as they are known
     */
    public record Holder(List<Link> path, long objects, long bytes, long directBytes, List<Line> addedAt) {
        public Holder {
            if (path.isEmpty()) {
                throw new IllegalArgumentException("the path to a leak is empty");
            }
            path = List.copyOf(path);
            addedAt = List.copyOf(addedAt);
        }

        /** The reference to the structure itself. */
        public Link link() {
            return path.getLast();
        }

        /** The same holder, with these lines that add to it. */
        public Holder withLines(List<Line> lines) {
            return new Holder(path, objects, bytes, directBytes, lines);
        }
    }

    /**
     * One reference on a path.
     *
     * @param className the binary name of the class that declares the field or method; empty if the kind has neither
     * @param name of the field, or of a local variable's method; empty if the kind has neither
     */
    public record Link(Kind kind, String className, String name) {}

    /** What makes a reference. */
    public enum Kind {
        /** A static field. */
        STATIC,
        /** An instance field. */
        FIELD,
        /** A local variable of a running method, or of {@code main} after it has ended, in which case the class is unknown. */
        LOCAL,
        /** The JVM's list of running threads. */
        THREAD,
        /** Native code, or the JVM itself. */
        NATIVE
    }

    /** A source line, with the same components as a {@link LineCost}. */
    public record Line(String className, String method, String file, int line) {
        /** The line as a stack trace names it. */
        public String position() {
            return LineCost.at(className, method, file, line).position();
        }
    }
}
