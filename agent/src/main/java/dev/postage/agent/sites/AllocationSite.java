package dev.postage.agent.sites;

/**
 * An instruction or call that allocates objects or arrays.
 *
 * @param method index into {@link ClassSites#methods()}, or {@link #ANY_METHOD}
 * @param type binary name of the allocated type, or {@link #COUNTED_ELSEWHERE}
 * @param slot where the objects are counted in the page of the class
 * @param measured whether the next slot counts their bytes; otherwise every object has the size of {@code type}
 */
public record AllocationSite(int method, String type, int slot, boolean measured) {
    /** Marks the site in a type's own page. The allocating methods count the same objects in sites of their own. */
    public static final int ANY_METHOD = -1;

    /** Stands for a type that is known only at run time. The objects are also counted in their type's own page. */
    public static final String COUNTED_ELSEWHERE = "";
}
