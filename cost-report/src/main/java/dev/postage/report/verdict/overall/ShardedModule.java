package dev.postage.report.verdict.overall;

import java.util.List;
import java.util.Set;

/**
 * What became of one module's tests in each shard of a comparison. One run judges a module as a whole, so these
 * decisions need all shards.
 *
 * @param name empty for the root
 * @param shards one set for each shard
 */
public record ShardedModule(String name, List<Set<State>> shards) {
    /** What a shard can report about a module. Unless the name says otherwise, it describes the later commit. */
    public enum State {
        COUNTED,
        COUNTED_AT_BASE,
        /** All the counted tests are new. */
        ONLY_NEW,
        /** All its tests fail, and none has counts. */
        FAILING,
        FAILING_AT_BASE,
        /** The module's build or test JVM broke down, or its tests passed without counts. */
        LOST,
        /** Some or all of its counts are missing at either commit. */
        INCOMPLETE,
        /** The module's tests pass, but the agent could count none of them at either commit. */
        UNCOUNTABLE,
        /** A test has grown enough to fail, but the shard ran no change that can have reached it. */
        UNEXPLAINED,
        /** The module ran a change that may explain the growth of any test, such as an upgraded library. */
        RAN_SUSPECT
    }

    /** Whether one run of all tests would lack the module's counts at either commit. */
    public boolean isUnchecked() {
        return any(State.INCOMPLETE)
                || ((any(State.FAILING) || any(State.UNCOUNTABLE)) && !any(State.COUNTED))
                || (any(State.FAILING_AT_BASE) && !any(State.COUNTED_AT_BASE));
    }

    /** Whether some of its tests have no counts, so that the others must check the whole change. */
    boolean lacksTests() {
        return isUnchecked() || any(State.UNCOUNTABLE);
    }

    /** Whether some shards have counts that one run might have lost together with the rest of the module. */
    public boolean isPartlyLost() {
        boolean intactElsewhere = shards.stream()
                .filter(shard -> !shard.contains(State.INCOMPLETE))
                .anyMatch(shard -> shard.contains(State.COUNTED) || shard.contains(State.COUNTED_AT_BASE));
        return (any(State.INCOMPLETE) && intactElsewhere) || (any(State.LOST) && any(State.COUNTED));
    }

    /** Whether it had tests at the base, and has only new ones today. */
    public boolean hasReplacedAllTests() {
        return any(State.COUNTED_AT_BASE)
                && any(State.ONLY_NEW)
                && shards.stream().allMatch(shard -> shard.contains(State.COUNTED) == shard.contains(State.ONLY_NEW));
    }

    /** Whether one run would blame a change that one shard ran for the growth that another has waived. */
    public boolean hasSuspectElsewhere() {
        return any(State.UNEXPLAINED) && any(State.RAN_SUSPECT);
    }

    private boolean any(State state) {
        return shards.stream().anyMatch(shard -> shard.contains(state));
    }
}
