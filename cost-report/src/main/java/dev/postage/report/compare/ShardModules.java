package dev.postage.report.compare;

import dev.postage.report.result.Result;
import dev.postage.report.result.ShardResult;
import dev.postage.report.result.TestSuite;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.overall.ShardPolicy;
import dev.postage.report.verdict.overall.ShardedModule;
import dev.postage.report.verdict.overall.ShardedModule.State;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the modules of all shards to a {@link ShardPolicy}, and words its decisions. */
public final class ShardModules {
    private final List<Result> reports;
    private final ShardPolicy policy;

    /** @param reports each has a {@link ShardResult} */
    public ShardModules(List<Result> reports) {
        this.reports = reports;
        this.policy = new ShardPolicy(reports.stream()
                .flatMap(report -> gapsOf(report).values().stream().flatMap(List::stream))
                .distinct()
                .map(module -> new ShardedModule(
                        module,
                        reports.stream().map(report -> statesOf(module, report)).toList()))
                .toList());
    }

    /** The modules that the joined shards lack. */
    public List<String> lacking() {
        return policy.lackingModules();
    }

    /** The names of the rules that keep the joined shards from passing. */
    public List<String> gapRules() {
        boolean othersConclusive = reports.stream()
                .flatMap(report -> report.suites().stream())
                .filter(suite -> policy.uncheckedModules().stream().noneMatch(module -> isOf(module, suite)))
                .anyMatch(suite -> suite.checked().compared().conclusive());
        return policy.applying(othersConclusive);
    }

    /** Says why a merge cannot pass, if no shard can see the reason alone. */
    public Stream<String> notes() {
        return policy.modules().stream()
                .flatMap(module -> problemOf(module).stream()
                        .map(problem -> "NOT CHECKED: "
                                + (module.name().isEmpty() ? "the project" : "the module " + module.name()) + problem));
    }

    private Optional<String> problemOf(ShardedModule module) {
        if (module.isPartlyLost()) {
            return Optional.of(lossOf(module.name()));
        }
        if (module.hasSuspectElsewhere()) {
            return Optional.of(" has a test that costs more, and only another shard ran the changed library or code"
                    + " that may explain it. Run postage compare without --shard to decide.");
        }
        return module.hasReplacedAllTests()
                ? Optional.of(" has only new tests, in all shards. Run postage compare without --shard to decide.")
                : Optional.empty();
    }

    private String lossOf(String module) {
        return reports.stream()
                .filter(report -> statesOf(module, report).contains(State.INCOMPLETE))
                .map(report -> ShardResult.in(report).orElseThrow().id().toString())
                .collect(Collectors.joining(
                        ", ",
                        " lacks counts in ",
                        ", so its other tests cannot pass either. Run that job again, or run postage compare"
                                + " without --shard."));
    }

    private static Set<State> statesOf(String module, Result report) {
        if (gapsOf(report).get(State.UNCOUNTABLE).contains(module)) {
            return Set.of(State.UNCOUNTABLE);
        }
        Stream<State> ofSuite =
                report.suites().stream().filter(suite -> isOf(module, suite)).flatMap(ShardModules::statesOf);
        Stream<State> ofGaps = gapsOf(report).entrySet().stream()
                .filter(state -> state.getValue().contains(module))
                .map(Map.Entry::getKey);
        return Stream.concat(ofSuite, ofGaps).collect(Collectors.toSet());
    }

    private static Stream<State> statesOf(TestSuite suite) {
        if (suite.hasOnlyNewTests()) {
            return Stream.of(State.COUNTED, State.ONLY_NEW);
        }
        Set<TestSuite.TestName> waived = suite.checked().compared().notChecked().stream()
                .filter(row -> row.reason() == Unchecked.WAIVED)
                .map(row -> new TestSuite.TestName(row.name(), row.descriptor()))
                .collect(Collectors.toSet());
        boolean unexplained = suite.limits().stream()
                .anyMatch(check -> waived.contains(check.test())
                        && check.isWaivedBy(Waiver.SAME_CODE)
                        && OwnGrowth.isRepeatable(check.measure().id()));
        return unexplained ? Stream.of(State.COUNTED, State.UNEXPLAINED) : Stream.of(State.COUNTED);
    }

    private static Map<State, List<String>> gapsOf(Result report) {
        ShardResult.Gaps gaps = ShardResult.in(report).orElseThrow().gaps();
        return new EnumMap<>(Map.of(
                State.INCOMPLETE,
                gaps.unchecked().all(),
                State.LOST,
                gaps.unchecked().lost(),
                State.FAILING,
                gaps.failingModules(),
                State.COUNTED_AT_BASE,
                gaps.base().counted(),
                State.FAILING_AT_BASE,
                gaps.base().failing(),
                State.RAN_SUSPECT,
                gaps.withSuspects(),
                State.UNCOUNTABLE,
                gaps.unchecked().uncountable()));
    }

    private static boolean isOf(String module, TestSuite suite) {
        return (module.isEmpty() ? Set.of("tests", ".") : Set.of(module))
                .contains(suite.label().orElse(""));
    }
}
