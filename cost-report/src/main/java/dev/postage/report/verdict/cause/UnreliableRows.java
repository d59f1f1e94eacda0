package dev.postage.report.verdict.cause;

import dev.postage.report.runs.MethodKey;
import java.util.function.Predicate;

/**
 * The rows whose counts cannot be compared, for reasons that only the builds of the two commits know.
 *
 * @param unfinishedThen whether a row was counted only up to a failure at the base
 * @param unfinished whether the counts of a row are incomplete at either commit
 * @param unequalData whether a row cannot be given the same random data at both commits
 */
public record UnreliableRows(
        Predicate<MethodKey> unfinishedThen, Predicate<MethodKey> unfinished, Predicate<MethodKey> unequalData) {
    public static final UnreliableRows NONE = new UnreliableRows(_ -> false, _ -> false, _ -> false);
}
