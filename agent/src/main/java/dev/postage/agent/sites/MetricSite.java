package dev.postage.agent.sites;

/**
 * The slot in which a method counts one extra metric. Methods that do not count the metric have none.
 *
 * @param method index into {@link ClassSites#methods()}
 * @param metric index into {@link SiteRegistry#metrics()}
 * @param slot index into the counter page of the class
 */
public record MetricSite(int method, int metric, int slot) {}
