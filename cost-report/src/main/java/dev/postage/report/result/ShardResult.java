package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a shard's report needs in order to be merged with the others.
 *
 * @param beforeAccepting its report before any cost was accepted; empty if no commit message accepts one
 */
public record ShardResult(
        Shard id, Request request, Optional<Result> beforeAccepting, List<Method> methods, Gaps gaps) {
    /**
     * What a shard lacks. Only the other shards can tell whether that matters.
     *
     * @param unmatchedLimits the user's limits that apply to nothing in it
     * @param failingModules the modules in which all its tests fail
     * @param withSuspects the modules in which it ran a change that may explain the growth of any test, such as a
     *     library
     */
    public record Gaps(
            List<String> unmatchedLimits,
            @JsonUnwrapped UncheckedModules unchecked,
            List<String> failingModules,
            @JsonUnwrapped BaseModules base,
            @OmittedIfEmpty List<String> withSuspects) {}

    /**
     * The modules that a shard could not check.
     *
     * @param all as in {@link Checked}, which a shard without counted tests does not have
     * @param lost the modules whose tests ran at the later commit, but left no counts
     * @param uncountable the modules in which its tests pass, but can never be counted
     */
    public record UncheckedModules(
            @JsonProperty("uncheckedModules") List<String> all,
            @JsonProperty("lostModules") List<String> lost,

            @JsonProperty("uncountableModules") @OmittedIfEmpty
            List<String> uncountable) {}

    /**
     * A shard's modules at the earlier commit.
     *
     * @param counted the modules in which it counted tests
     * @param failing the modules in which all its tests failed
     */
    public record BaseModules(
            @JsonProperty("countedAtBase") @OmittedIfEmpty List<String> counted,
            @JsonProperty("failingAtBase") @OmittedIfEmpty List<String> failing) {}

    /**
     * What all shards of a comparison have in common.
     *
     * @param options a digest of the options that choose tests and limits
     * @param acceptLines by the abbreviated hash of their commit, the newest first
     */
    public record Request(
            @JsonUnwrapped Commits commits,
            String options,
            boolean strict,
            boolean requireChecked,
            Map<String, String> acceptLines) {}

    /**
     * The two commits that a shard compared.
     *
     * @param base the hash of the earlier commit
     * @param commit the hash of the later one, and a digest of any uncommitted changes
     * @param trees a digest of the files of both; results of earlier releases do not have it
     */
    public record Commits(String base, String commit, Optional<String> trees) {
        /**
         * Whether two shards compared the same files. A build server may make a merge commit for each job, so the
         * hashes of the commits can differ.
         */
        public boolean hasFilesOf(Commits other) {
            return (trees.isPresent() && trees.equals(other.trees))
                    || (base.equals(other.base) && commit.equals(other.commit));
        }
    }

    /** A changed method under its stable name, with the sums that its row was computed from. */
    public record Method(MethodKey key, ChangedMethod row, List<Sum> sums) {}

    /**
     * What a method, or one call in it, costs in a {@link MethodWorkload}.
     *
     * @param side the name of one of that workload's maps
     * @param confirmed as in {@link MethodWorkload#confirmed}
     */
    public record Sum(
            String workload,
            String side,
            boolean confirmed,
            Optional<SourceSite> site,
            @JsonUnwrapped Work work) {}

    /** The counts of a {@link Sum}, which has no bytes. */
    public record Work(long instructions, long objects, Map<String, Long> events) {
        public static Work of(Counts counts) {
            return new Work(counts.instructions(), counts.blocks(), counts.extra());
        }

        public Counts counts() {
            return new Counts(instructions, objects, 0, new TreeMap<>(events));
        }
    }

    /** Empty unless the report is that of one shard. */
    public static Optional<ShardResult> in(Result report) {
        return report.differences().flatMap(Differences::shard);
    }
}
