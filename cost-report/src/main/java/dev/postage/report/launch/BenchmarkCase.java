package dev.postage.report.launch;

import dev.postage.agent.library.Jmh;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A scenario that runs one JMH benchmark with one set of parameters. All that sets it apart from other scenarios is in its program's
 * arguments, which have the form {@code KEY=VALUE}, so it survives whatever is done to a plan.
 */
public record BenchmarkCase(ScenarioPlan plan) {
    /** The main class, which the arguments follow. */
    public static final String MAIN_CLASS = ScenarioPlan.BENCHMARK_MAIN_CLASS;

    /** The key for JMH's name of the benchmark. */
    public static final String BENCHMARK = "benchmark";

    /** The key for the number of calls that make up a delivery if each is an iteration of its own; otherwise 0. */
    public static final String BATCH = "batch";

    /** The key for the number of operations in a delivery. */
    public static final String OPERATIONS = "operations";

    /** The key for the number of threads that must run at once. */
    public static final String GROUP = "group";

    /** The key for N: a number, {@link #FROM_COUNTS} or {@link #AS_REQUESTED}. */
    public static final String LENGTH = "length";

    /** What the key for a parameter starts with. Its value is URL-encoded. */
    public static final String PARAMETER = "param.";

    /** N follows from what an operation costs. */
    public static final String FROM_COUNTS = "auto";

    private static final String AS_REQUESTED = "requested";

    /** Empty if the scenario is not a benchmark. */
    public static Optional<BenchmarkCase> of(ScenarioPlan plan) {
        return plan.program().words().contains(MAIN_CLASS) ? Optional.of(new BenchmarkCase(plan)) : Optional.empty();
    }

    /** Whether the scenario is a benchmark. */
    public static boolean isOne(ScenarioPlan plan) {
        return of(plan).isPresent();
    }

    /** A plan whose runs have the sizes that the request names, as those of any other scenario do. */
    public static ScenarioPlan asRequested(ScenarioPlan plan) {
        return of(plan).map(benchmark -> benchmark.with(LENGTH, AS_REQUESTED)).orElse(plan);
    }

    /** A plan that takes N from an earlier measurement of this many operations, unless it has its N already. */
    public static ScenarioPlan following(ScenarioPlan plan, long operations) {
        return of(plan).filter(benchmark -> benchmark.choosesLength() && operations >= 2 * benchmark.operations())
                .map(benchmark -> benchmark.with(LENGTH, Long.toString(operations / benchmark.operations())))
                .orElse(plan);
    }

    /** Why the scenario cannot be counted; empty unless it is a group of benchmarks. */
    public static Optional<String> obstacle(ScenarioPlan plan) {
        return of(plan).filter(benchmark -> benchmark.number(GROUP) > 1)
                .map(benchmark -> benchmark.cannotBeCounted("it is a @Group of " + benchmark.number(GROUP)
                        + " threads, whose work depends on how they interleave"));
    }

    /** Completes a reason with what follows from it, and what to do. */
    public String cannotBeCounted(String reason) {
        return reason + ", so it cannot be counted. Leave it out with JMH's option -e '" + setting(BENCHMARK) + "$'";
    }

    /** The benchmark as {@code package.Class#method}. */
    public String method() {
        return plan.rules().inside().getFirst();
    }

    /** The number of operations in a delivery. */
    public long operations() {
        return number(OPERATIONS);
    }

    /** Whether each delivery is an iteration of its own, with the set-up that this takes. */
    public boolean runsInBatches() {
        return number(BATCH) > 0;
    }

    /** Whether N is still to be derived from the counts. */
    public boolean choosesLength() {
        return setting(LENGTH).equals(FROM_COUNTS);
    }

    /** The N of the earlier measurement that it is {@linkplain #following following}, if any. */
    public Optional<Long> length() {
        return setting(LENGTH).matches("[0-9]+") ? Optional.of(number(LENGTH)) : Optional.empty();
    }

    /** The plan as the agent sees it. It is the same for all benchmarks of a class path, so they share their instrumented classes. */
    public ScenarioPlan forAgent() {
        String delivery = runsInBatches() ? Jmh.BATCH : Jmh.CALL;
        CountingRules rules = plan.rules().at(List.of("@" + delivery), List.of("@" + Jmh.CALL));
        return new ScenarioPlan("benchmarks", plan.program(), rules, plan.inherited(), Optional.empty(), Sizes.NONE);
    }

    private long number(String key) {
        return Long.parseLong(setting(key));
    }

    private String setting(String key) {
        return plan.program().words().get(indexOf(key)).substring(key.length() + 1);
    }

    private ScenarioPlan with(String key, String value) {
        List<String> words = new ArrayList<>(plan.program().words());
        words.set(indexOf(key), key + "=" + value);
        return plan.running(plan.program().withWords(words));
    }

    private int indexOf(String key) {
        List<String> words = plan.program().words();
        return IntStream.range(words.indexOf(MAIN_CLASS), words.size())
                .filter(index -> words.get(index).startsWith(key + "="))
                .findFirst()
                .orElseThrow();
    }
}
