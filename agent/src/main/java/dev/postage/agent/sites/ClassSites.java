package dev.postage.agent.sites;

import java.util.List;

/**
 * What a woven class counts.
 *
 * @param className binary name with dots
 * @param slots length of its page of counters
 * @param methods its counted methods
 * @param allocations its allocation sites, sorted by method
 * @param metrics its slots for extra metrics, sorted by method
 */
public record ClassSites(
        String className,
        int slots,
        List<MethodSite> methods,
        List<AllocationSite> allocations,
        List<MetricSite> metrics)
        implements SiteSource {

    public ClassSites {
        methods = List.copyOf(methods);
        allocations = List.copyOf(allocations);
        metrics = List.copyOf(metrics);
    }

    /** Stands for a type instead of code: its page has its objects and their bytes, whoever made them. */
    public static ClassSites ofType(String type) {
        return new ClassSites(
                type, 2, List.of(), List.of(new AllocationSite(AllocationSite.ANY_METHOD, type, 0, true)), List.of());
    }

    @Override
    public ClassSites sites() {
        return this;
    }
}
