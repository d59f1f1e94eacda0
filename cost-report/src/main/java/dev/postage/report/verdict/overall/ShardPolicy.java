package dev.postage.report.verdict.overall;

import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Rule;
import java.util.List;

/** Keeps merged shards from passing unless one run of all their tests would. An {@link ExitPolicy} applies as well. */
public record ShardPolicy(List<ShardedModule> modules) {
    public static final Rule<Merge> RULE = new Rule<>(
            "incomplete shards",
            "Merged shards lack part of a module, have only new tests in one that had others, or have no result outside"
                    + " the modules that they lack. Or a test has grown, and only another shard ran a suspect.",
            it -> it.module().isPartlyLost()
                    || it.module().hasReplacedAllTests()
                    || it.module().hasSuspectElsewhere()
                    || (it.module().isUnchecked() && !it.othersConclusive()));

    /** One module of a merge, with what {@link #applying} is told. */
    public record Merge(ShardedModule module, boolean othersConclusive) {}

    /** The outcome of one shard's suite. Other shards may have the tests that it lacks for a comparison. */
    public static ExitCode ofSuite(ExitCode outcome, boolean onlyNewTests) {
        return onlyNewTests && outcome == ExitCode.NOT_COMPARABLE ? ExitCode.WITHIN_LIMITS : outcome;
    }

    /** The user's limits that apply to nothing at all, given those that apply to nothing in each shard. */
    public static List<String> unmatchedLimits(List<List<String>> shards) {
        return shards.getFirst().stream()
                .filter(limit -> shards.stream().allMatch(unmatched -> unmatched.contains(limit)))
                .toList();
    }

    /** The names of the modules that are {@linkplain ShardedModule#isUnchecked unchecked}. */
    public List<String> uncheckedModules() {
        return modules.stream()
                .filter(ShardedModule::isUnchecked)
                .map(ShardedModule::name)
                .toList();
    }

    /** The names of the unchecked modules, and of those with a shard of tests that can never be counted. */
    public List<String> lackingModules() {
        return modules.stream()
                .filter(ShardedModule::lacksTests)
                .map(ShardedModule::name)
                .toList();
    }

    /**
     * The names of the rules that turn a pass of the merge into exit code 4.
     *
     * @param othersConclusive whether a test outside the {@link #uncheckedModules} has a result
     */
    public List<String> applying(boolean othersConclusive) {
        boolean gaps = modules.stream().anyMatch(module -> RULE.appliesTo(new Merge(module, othersConclusive)));
        return gaps ? List.of(RULE.name()) : List.of();
    }
}
