package dev.postage.report.runs;

import java.util.regex.Pattern;

/** Gives a metric one label, however its user spelt it. */
public final class MetricLabels {
    private static final Pattern NESTED_CLASS = Pattern.compile("(?<=[\\p{L}\\p{N}_])\\$(?=\\p{Lu}.*#)");

    private MetricLabels() {}

    /** The label with each nested class written as in source code: {@code Outer.Inner} for {@code Outer$Inner}. */
    public static String canonical(String label) {
        return NESTED_CLASS.matcher(label).replaceAll(".");
    }

    /** Whether a key of {@link Counts#extra()} is the label of a metric that is counted on request. Only those take an argument. */
    public static boolean isRequested(String key) {
        return key.endsWith(")");
    }
}
