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

    @Override
    public ClassSites sites() {
        return this;
    }
}
