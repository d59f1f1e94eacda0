package dev.postage.report.cost.lines;

import dev.postage.report.runs.Counts;
import java.util.Collection;
import java.util.Optional;

/**
 * A source line with its cost or the growth of its cost, as reports show it.
 *
 * @param className binary name with dots
 * @param method as the class file names it; for a lambda, the method that contains it
 * @param file the name of the source file, without a folder
 * @param line from 1
 * @param description what in the line costs most, such as {@code calls String.matches}; empty for its own instructions
 * @param counts a total over the messages of the steady cost
 * @param mostlyAt where most of the cost arises, if this line only makes other lines run
 */
public record LineCost(
        String className,
        String method,
        String file,
        int line,
        String description,
        Counts counts,
        Optional<LineCost> mostlyAt) {

    /** The line as a stack trace names it, which IDEs turn into a link: {@code Tariff.fee(Tariff.java:42)}. */
    public String position() {
        return className.substring(className.lastIndexOf('.') + 1) + "." + method + "(" + file + ":" + line + ")";
    }

    /** The same line with only the standard metrics and those with these labels. */
    public LineCost retaining(Collection<String> labels) {
        return with(description, counts.retaining(labels), mostlyAt.map(other -> other.retaining(labels)));
    }

    LineCost with(String otherDescription, Counts otherCounts, Optional<LineCost> otherLine) {
        return new LineCost(className, method, file, line, otherDescription, otherCounts, otherLine);
    }
}
