package dev.postage.report.cost.lines;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.runs.SourceNames;

/** Names what a line does at one of its sites, in a form that is short enough for baselines, and describes it to people. */
public final class Actions {
    /** The line's own instructions. */
    static final String NONE = "";

    /** Entering a monitor. */
    static final String MONITOR = "synchronized";

    /** Any other instruction that counts in a further metric, besides calls and allocations. */
    static final String OTHER = "other";

    private static final String PRINT = "PrintStream.println";
    private static final String NEW = "new:";
    private static final String CONSTRUCTOR = "#<init>";

    private Actions() {}

    /** The action of allocating a type, which includes calling its constructor. */
    public static String allocation(String type) {
        return NEW + SourceNames.withoutPackage(type);
    }

    static String of(SourceSite site) {
        String callee = site.callee();
        if (callee.endsWith(CONSTRUCTOR)) {
            return allocation(callee.substring(0, callee.length() - CONSTRUCTOR.length()));
        }
        return SourceNames.withoutPackage(callee).replace('#', '.');
    }

    /** What a call does, such as {@code calls String.matches}. */
    public static String describeCall(SourceSite site) {
        return describe(of(site));
    }

    /** Whether a call prints a line or a formatted text. */
    public static boolean prints(SourceSite site) {
        return kindOf(of(site)).equals(PRINT);
    }

    static boolean callSameClass(String action, String other) {
        int dot = action.indexOf('.');
        return dot > 0 && other.startsWith(action.substring(0, dot + 1));
    }

    /** Words that can follow the name of a line, such as {@code calls String.matches}; empty if there are none. */
    static String describe(String action) {
        return describe(action, "calls ");
    }

    /** Describes an action that has become more expensive. */
    static String describeCostlier(String action) {
        return describe(action, "spends more in ");
    }

    /** A name that is equal for all actions that reports do not distinguish. */
    static String kindOf(String action) {
        return action.equals("PrintStream.printf") ? PRINT : action;
    }

    /** @param verb the word before a callee's name */
    private static String describe(String action, String verb) {
        if (action.startsWith(NEW)) {
            return "allocates " + action.substring(NEW.length()).replaceFirst("\\$N$", "'s anonymous class");
        }
        return switch (kindOf(action)) {
            case NONE, OTHER -> "";
            case MONITOR -> "enters a synchronized block";
            case SourceSite.CONCATENATION -> "concatenates strings";
            case SourceSite.LAMBDA -> "creates a lambda";
            case SourceSite.SUPER, SourceSite.THIS -> verb + action + "(...)";
            case PRINT -> "prints to System.out or another stream";
            default -> verb + action;
        };
    }
}
