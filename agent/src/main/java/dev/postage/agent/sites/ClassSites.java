package dev.postage.agent.sites;

import java.util.List;

/**
 * The layout of an instrumented class's counter page.
 *
 * @param className binary name with dots
 * @param slots length of the page
 * @param methods the counted methods, sorted by slot
 * @param allocations the allocation sites, sorted by method
 * @param metrics the slots for extra metrics, sorted by method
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

    /**
     * The page of a type that is known only at run time: it counts its objects and bytes, whichever method allocated
     * them.
     */
    public static ClassSites ofType(String type) {
        return new ClassSites(
                type, 2, List.of(), List.of(new AllocationSite(AllocationSite.ANY_METHOD, type, 0, true)), List.of());
    }

    /** The page of an item whose name is known only at run time, whichever method counted it. */
    public static ClassSites ofItem(BuiltInMetric metric, String item) {
        return new ClassSites(
                item,
                1,
                List.of(),
                List.of(),
                List.of(new MetricSite(MetricSite.ANY_METHOD, metric.number(), 0, item)));
    }

    @Override
    public ClassSites sites() {
        return this;
    }
}
