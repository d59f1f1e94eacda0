package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;

/**
 * A main resource of the project. Several modules may have one of the same name.
 *
 * @param name its path on the class path, with forward slashes
 * @param digest of its content, from 0 to {@link #MAX_DIGEST}; {@link #UNREAD} if the JVM never opened it
 */
public record OwnResource(String name, int digest) {
    public static final int UNREAD = -1;
    public static final int MAX_DIGEST = 0xFFFF;

    static void write(List<OwnResource> resources, BlockOutput payload) {
        payload.number(resources.size());
        for (OwnResource resource : resources) {
            payload.text(resource.name);
            payload.number(resource.digest + 1L);
        }
    }

    static List<OwnResource> read(BlockInput payload) throws CountsFormatException {
        List<OwnResource> resources = new ArrayList<>();
        for (int left = payload.count("resources", 2); left > 0; left--) {
            resources.add(new OwnResource(
                    payload.text("the name of a resource"), CodeBlock.below(MAX_DIGEST + 2, payload, "a digest") - 1));
        }
        return resources;
    }

    /** Replaces the digests of the resources that an earlier block has listed. */
    static List<OwnResource> readUnstamped(BlockInput payload, List<OwnResource> listed) throws CountsFormatException {
        List<OwnResource> resources = new ArrayList<>();
        for (OwnResource known : listed) {
            resources.add(new OwnResource(known.name, CodeBlock.below(MAX_DIGEST + 2, payload, "a digest") - 1));
        }
        return resources;
    }
}
