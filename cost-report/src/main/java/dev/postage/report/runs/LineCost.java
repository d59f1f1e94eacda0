package dev.postage.report.runs;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A source line with its cost or the growth of its cost, as reports show it.
 *
 * @param className binary name with dots
 * @param method as the class file names it; for a lambda, the method that contains it
 * @param file the name of the source file; with the folders of its package only if that is not the package of the class
 * @param line from 1; 0, with an empty file, if the class has no line numbers
 * @param description what in the line costs most, such as {@code calls String.matches}; empty for its own instructions
 * @param counts a total over the messages of the steady cost
 * @param mostlyAt where most of the cost arises, if this line only makes other lines run
 * @param callers the methods on the line's costliest call path, outermost first; empty unless two call trees were compared
 * @param callees the methods that follow it on that path; for an expensive line, the library's method that most of its
 *     cost is in
 */
public record LineCost(
        String className,
        String method,
        String file,
        int line,
        String description,
        Counts counts,
        Optional<LineCost> mostlyAt,
        List<String> callers,
        List<String> callees) {

    /** A line without a description or a cost. */
    public static LineCost at(String className, String method, String file, int line) {
        return new LineCost(className, method, file, line, "", Counts.ZERO, Optional.empty(), List.of(), List.of());
    }

    /** The line as a stack trace names it, which IDEs turn into a link: {@code Tariff.fee(Tariff.java:42)}. */
    public String position() {
        if (file.isEmpty()) {
            return methodName();
        }
        return (SourceNames.isAnonymous(className) ? method : methodName()) + "(" + file + ":" + line + ")";
    }

    /** Identifies its class and file. Kotlin may compile a class from several files. */
    public String source() {
        return className + " " + file;
    }

    public String methodName() {
        return className.substring(className.lastIndexOf('.') + 1) + "." + method;
    }

    /** The same line with only the standard metrics and those with these labels. */
    public LineCost retaining(Collection<String> labels) {
        return with(description, counts.retaining(labels), mostlyAt.map(other -> other.retaining(labels)));
    }

    /** This line with another description and a cost of its own. */
    public LineCost with(String otherDescription, Counts otherCounts) {
        return with(otherDescription, otherCounts, Optional.empty());
    }

    /** This line with another description, and a cost that may arise in another line. */
    public LineCost with(String otherDescription, Counts otherCounts, Optional<LineCost> otherLine) {
        return new LineCost(className, method, file, line, otherDescription, otherCounts, otherLine, callers, callees);
    }

    /** This line with a call path. */
    public LineCost onPath(List<String> above, List<String> below) {
        return new LineCost(className, method, file, line, description, counts, mostlyAt, List.copyOf(above), below);
    }
}
