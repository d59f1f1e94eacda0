package dev.postage.agent.library;

import java.util.List;

/**
 * Lucene seeds its hash functions from {@code currentTimeMillis}. The same method also reads {@code nanoTime}, which
 * must stay real: without a source of random bits, Lucene derives unique IDs from it.
 */
final class Lucene implements Library {

    @Override
    public String name() {
        return "Lucene";
    }

    @Override
    public List<ClockSeed> clockSeeds() {
        return List.of(new ClockSeed("lucene-hash", "*/lucene/util/StringHelper", "<clinit>", false));
    }
}
