package dev.postage.report.measure;

/**
 * Which call paths a call tree contains.
 *
 * @param wholeRun whether it covers one run from the start of the JVM to its exit, instead of the difference of two
 *     runs
 * @param foldRecursion whether a recursive call is merged into the first occurrence of its method on the path
 * @param byThread whether each path starts with the name of its thread, without any numbers in it
 */
public record TreeShape(boolean wholeRun, boolean foldRecursion, boolean byThread) {}
