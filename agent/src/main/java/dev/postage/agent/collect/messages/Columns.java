package dev.postage.agent.collect.messages;

import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.collect.classes.TypeSizes;
import dev.postage.agent.counts.MessageLog;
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
    static final int FIRST_METRIC = 4;

    private final SiteRegistry registry;
    private final int firstSite;

    /** By class number; null until the class has run. */
    private PagePlan[] plans = {};

    /** The class number and the allocated type of each site that has a column. */
    private int[] siteClasses = {};

    private String[] siteTypes = {};
    private int sites;

    /** The sizes of those types in bytes; 0 until they are needed. */
    private long[] siteBytes = {};

    /** The sums of all readings, by column. */
    long[] sums;

    Columns(SiteRegistry registry) {
        this.registry = registry;
        this.firstSite = FIRST_METRIC + registry.metrics().size();
        this.sums = new long[firstSite];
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

    /**
     * Adds what a thread, which may be running, has counted since it was last read. The first reading is only the
     * starting point.
     */
    void add(PostageThread state, boolean isFirstReading) {
        long[][] pages = PostagePages.of(state, null);
        if (state.pagesAsRead == null || state.pagesAsRead.length < pages.length) {
            long[][] longer = new long[pages.length][];
            if (state.pagesAsRead != null) {
                System.arraycopy(state.pagesAsRead, 0, longer, 0, state.pagesAsRead.length);
            }
            state.pagesAsRead = longer;
        }
        long[][] asRead = state.pagesAsRead;
        for (int number = 0; number < pages.length; number++) {
            long[] page = pages[number];
            if (page == null) {
                continue;
            }
            if (asRead[number] == null) {
                asRead[number] = isFirstReading ? plan(number).copyOf(page) : new long[page.length + 1];
            }
            plan(number).addGrowth(page, asRead[number]);
        }
    }

    /** The sums of all readings, by column; the next reading changes them. */
    long[] sums() {
        sums[FIRST_USES] = registry.size();
        return sums;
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

    PagePlan plan(int number) {
        if (number >= plans.length) {
            plans = Arrays.copyOf(plans, 2 * number + 1);
        }
        if (plans[number] == null) {
            plans[number] = new PagePlan(this, number, registry.entry(number).sites());
        }
        return plans[number];
    }

    /** Returns the column of a new site. */
    int addSite(int number, String type) {
        if (sites == siteClasses.length) {
            siteClasses = Arrays.copyOf(siteClasses, 2 * sites + 1);
            siteTypes = Arrays.copyOf(siteTypes, 2 * sites + 1);
        }
        siteClasses[sites] = number;
        siteTypes[sites] = type;
        sums = widened(sums, firstSite + sites + 1);
        return firstSite + sites++;
    }
}
