package dev.postage.agent.sites;

/**
 * The slot in which a method counts an extra metric, or one item of it. Methods that do not count the metric have none.
 *
 * @param method index into {@link ClassSites#methods()}, or {@link #ANY_METHOD}
 * @param metric index into {@link SiteRegistry#metrics()}
 * @param slot index into the counter page of the class
 * @param item the part of the metric that is counted here, such as the name of a native method; empty if it has no name
 */
public record MetricSite(int method, int metric, int slot, String item) {
    /** Marks the slot in an item's own page. The methods count the same events in slots of their own. */
    public static final int ANY_METHOD = -1;
}
