package dev.postage.agent.cache;

import dev.postage.agent.sites.AllocationSite;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import dev.postage.agent.sites.SiteSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The counting sites of a cached class. They are decoded on demand, since their names are usually not needed until
 * exit.
 */
final class CachedSites implements SiteSource {
    private final CacheFile file;
    private final int start;
    private final int end;

    /** Null until it is needed. Threads that race decode the same, and the record is immutable. */
    private ClassSites decoded;

    CachedSites(CacheFile file, int start, int end) {
        this.file = file;
        this.start = start;
        this.end = end;
    }

    @Override
    public ClassSites sites() {
        ClassSites sites = decoded;
        if (sites == null) {
            sites = decode();
            decoded = sites;
        }
        return sites;
    }

    private ClassSites decode() {
        try {
            CacheInput in = file.part(start, end);
            return new ClassSites(in.text(), in.number(), methodSites(in), allocationSites(in), metricSites(in));
        } catch (IOException e) {
            throw new UncheckedIOException("the class cache is damaged at byte " + start, e);
        }
    }

    private static List<MethodSite> methodSites(CacheInput in) throws IOException {
        List<MethodSite> sites = new ArrayList<>();
        for (int left = in.number(); left > 0; left--) {
            sites.add(new MethodSite(in.text(), in.text(), in.number(), in.key()));
        }
        return sites;
    }

    private static List<AllocationSite> allocationSites(CacheInput in) throws IOException {
        List<AllocationSite> sites = new ArrayList<>();
        for (int left = in.number(); left > 0; left--) {
            sites.add(new AllocationSite(in.number(), in.text(), in.number(), in.number() != 0));
        }
        return sites;
    }

    private static List<MetricSite> metricSites(CacheInput in) throws IOException {
        List<MetricSite> sites = new ArrayList<>();
        for (int left = in.number(); left > 0; left--) {
            sites.add(new MetricSite(in.number(), in.number(), in.number(), in.text()));
        }
        return sites;
    }
}
