package dev.postage.agent.collect.messages;

import dev.postage.agent.collect.classes.TypeSizes;
import dev.postage.agent.counts.MessageLog;
import dev.postage.agent.sites.AllocationSite;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import dev.postage.agent.sites.SiteRegistry;
import java.util.Arrays;

/**
 * Adds up counter pages by metric, while the program runs. Asking for the size of a type could load classes, so each
 * allocation site with a fixed size has a column of its own until the end. Not thread-safe.
 */
final class Columns {
    static final int INSTRUCTIONS = 0;
    static final int OBJECTS = 1;
    static final int BYTES = 2;
    static final int FIRST_USES = 3;
    private static final int FIRST_METRIC = 4;

    private final SiteRegistry registry;
    private final int firstSite;

    /** By class number, pairs of a slot and the column that it adds to; null until the class has run. */
    private int[][] plans = {};

    /** The class number and the allocated type of each site that has a column. */
    private int[] siteClasses = {};

    private String[] siteTypes = {};
    private int sites;

    /** The sizes of those types in bytes; 0 until they are needed. */
    private long[] siteBytes = {};

    Columns(SiteRegistry registry) {
        this.registry = registry;
        this.firstSite = FIRST_METRIC + registry.metrics().size();
    }

    /** How many columns are not sites. */
    int metrics() {
        return firstSite;
    }

    /** The label of such a column. */
    String label(int column) {
        return switch (column) {
            case INSTRUCTIONS -> "instructions";
            case OBJECTS -> "blocks";
            case BYTES -> "bytes";
            case FIRST_USES -> MessageLog.FIRST_USES;
            default -> registry.metrics().get(column - FIRST_METRIC).label();
        };
    }

    /** The size of the objects that a site's column counts; only to be called at exit. */
    long bytesOf(int column, TypeSizes sizes) {
        int site = column - firstSite;
        siteBytes = widened(siteBytes, sites);
        if (siteBytes[site] == 0) {
            siteBytes[site] = sizes.of(registry.entry(siteClasses[site]), siteTypes[site]);
        }
        return siteBytes[site];
    }

    /** Adds the pages of a thread, which may be running. Returns the sums, in a longer array if need be. */
    long[] add(long[][] pages, long[] sums) {
        long[] all = widened(sums, firstSite);
        for (int number = 0; number < pages.length; number++) {
            long[] page = pages[number];
            if (page != null) {
                int[] plan = plan(number);
                all = widened(all, firstSite + sites);
                for (int i = 0; i < plan.length; i += 2) {
                    all[plan[i + 1]] += page[plan[i]];
                }
            }
        }
        all[FIRST_USES] = registry.size();
        return all;
    }

    /** The array if it is long enough, or else a copy with room to spare. */
    static long[] widened(long[] values, int length) {
        if (values.length >= length) {
            return values;
        }
        long[] longer = new long[length + length / 4];
        System.arraycopy(values, 0, longer, 0, values.length);
        return longer;
    }

    int[] plan(int number) {
        if (number >= plans.length) {
            plans = Arrays.copyOf(plans, 2 * number + 1);
        }
        if (plans[number] == null) {
            plans[number] = planOf(number, registry.entry(number).sites());
        }
        return plans[number];
    }

    /** The pages of types and items only repeat what methods have counted. */
    private int[] planOf(int number, ClassSites layout) {
        Object[] methods = layout.methods().toArray();
        Object[] allocations = layout.allocations().toArray();
        Object[] metrics = layout.metrics().toArray();
        int[] plan = new int[methods.length == 0 ? 0 : 2 * (methods.length + 2 * allocations.length + metrics.length)];
        int next = 0;
        for (int i = 0; i < methods.length; i++) {
            next = put(plan, next, ((MethodSite) methods[i]).slot(), INSTRUCTIONS);
        }
        for (int i = 0; i < allocations.length && methods.length > 0; i++) {
            AllocationSite site = (AllocationSite) allocations[i];
            next = put(plan, next, site.slot(), OBJECTS);
            next = site.measured()
                    ? put(plan, next, site.slot() + 1, BYTES)
                    : put(plan, next, site.slot(), addSite(number, site.type()));
        }
        for (int i = 0; i < metrics.length && methods.length > 0; i++) {
            MetricSite site = (MetricSite) metrics[i];
            next = put(plan, next, site.slot(), FIRST_METRIC + site.metric());
        }
        return plan;
    }

    private static int put(int[] plan, int index, int slot, int column) {
        plan[index] = slot;
        plan[index + 1] = column;
        return index + 2;
    }

    private int addSite(int number, String type) {
        if (sites == siteClasses.length) {
            siteClasses = Arrays.copyOf(siteClasses, 2 * sites + 1);
            siteTypes = Arrays.copyOf(siteTypes, 2 * sites + 1);
        }
        siteClasses[sites] = number;
        siteTypes[sites] = type;
        return firstSite + sites++;
    }
}
