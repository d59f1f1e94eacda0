package dev.postage.agent.library;

import java.util.List;

/** Guava seeds {@code Hashing.goodFastHash} from the clock. */
final class Guava implements Library {

    @Override
    public String name() {
        return "Guava";
    }

    @Override
    public List<ClockSeed> clockSeeds() {
        return List.of(new ClockSeed("guava-hash", "*/common/hash/Hashing", "<clinit>", false));
    }
}
