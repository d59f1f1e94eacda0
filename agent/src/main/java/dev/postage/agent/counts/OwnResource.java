package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;

/**
 * A main resource of the project. Several modules may have one of the same name.
 *
 * @param name its path on the class path, with forward slashes
 * @param digest of its content, from 0 to {@link #MAX_DIGEST}; {@link #UNREAD} if the JVM never opened it
 * @param legacyDigest the same with more of the build's commit and time, as older baselines have it
 */
public record OwnResource(String name, int digest, int legacyDigest) {
    public static final int UNREAD = -1;
    public static final int MAX_DIGEST = 0xFFFF;

    public OwnResource(String name, int digest) {
        this(name, digest, digest);
    }

    static void write(List<OwnResource> resources, BlockOutput payload) {
        payload.number(resources.size());
        for (OwnResource resource : resources) {
            payload.text(resource.name);
            payload.number(resource.legacyDigest + 1L);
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

    /** Writes the block that tells the two digests apart, if it is needed, and returns whether it is. */
    static boolean writeUnstamped(List<OwnResource> resources, BlockOutput payload) {
        boolean needed = false;
        for (OwnResource resource : resources) {
            needed |= resource.digest != resource.legacyDigest;
        }
        for (int i = 0; needed && i < resources.size(); i++) {
            payload.number(resources.get(i).digest + 1L);
        }
        return needed;
    }

    static List<OwnResource> readUnstamped(BlockInput payload, List<OwnResource> legacy) throws CountsFormatException {
        List<OwnResource> resources = new ArrayList<>();
        for (OwnResource known : legacy) {
            resources.add(new OwnResource(
                    known.name, CodeBlock.below(MAX_DIGEST + 2, payload, "a digest") - 1, known.legacyDigest));
        }
        return resources;
    }
}
