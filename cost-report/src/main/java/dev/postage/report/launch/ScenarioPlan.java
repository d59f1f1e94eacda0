package dev.postage.report.launch;

import dev.postage.report.code.classpath.OwnPackages;
import dev.postage.report.runs.FailureKind;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.ThreadFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How a scenario is run and which part of it is counted.
 *
 * @param name what reports and error messages call it
 * @param program what is started, with <code>{n}</code>, <code>{broker}</code> and <code>{queue}</code> in its arguments
 * @param rules what the agent counts
 * @param inherited how many of the program's first words are options inherited from the JVM that runs the tests; they come before
 *     Postage's agent, and a baseline need not match them
 * @param load present if the program is a service that gets its requests from outside; it then always has the real clock
 * @param sizes the values of <code>{size}</code>. A run gets the largest
 */
public record ScenarioPlan(
        String name, Program program, CountingRules rules, int inherited, Optional<Load> load, Sizes sizes) {

    /** The placeholder for the number of deliveries. */
    public static final String DELIVERIES = "{n}";

    /** The placeholder for the size of a message. */
    public static final String SIZE = "{size}";

    /** The placeholder for the broker's address. */
    public static final String BROKER = "{broker}";

    /** The placeholder for the name of a queue that holds that many messages. */
    static final String QUEUE = "{queue}";

    /** Starts the line in which the measured JVM of a test with {@code @MessageCost} explains why it failed. */
    public static final String TEST_FAILURE = "postage test: ";

    /** The exit codes of a test's JVM for the failures after which {@code @MessageCost} makes another attempt. */
    public static final Map<FailureKind, Integer> TEST_EXIT_CODES =
            Map.of(FailureKind.TEST_NEVER_PASSED, 10, FailureKind.TEST_ARGUMENTS_DIFFER, 11);

    /** Runs a test with {@code @MessageCost}. Its last argument is a file with the system properties of the test JVM. */
    static final String TEST_MAIN_CLASS = "dev.postage.junit.MeasuredTest";

    /** Runs a JMH benchmark. It is in the agent's jar, which the JVM adds to the class path. */
    static final String BENCHMARK_MAIN_CLASS = "dev.postage.jmh.BenchmarkMain";

    public ScenarioPlan {
        rules = load.isPresent() ? rules.withClock(Clock.REAL) : rules;
    }

    /** A program from the command line or a configuration, before it gets its sizes. */
    public ScenarioPlan(String name, Program program, CountingRules rules) {
        this(name, program, rules, 0, Optional.empty(), Sizes.NONE);
    }

    /** A scenario with the real clock in which all methods are counted. */
    public ScenarioPlan(
            String name, Program program, List<String> deliveryPoints, List<String> excluded, ThreadFilter threads) {
        this(name, program, new CountingRules(deliveryPoints, List.of(), excluded, threads, Clock.REAL, List.of()));
    }

    /** A service. Its delivery points, if it has any, are its listeners. */
    public static ScenarioPlan ofService(
            String name, Program program, List<String> deliveryPoints, List<String> excluded, Load load) {
        return new ScenarioPlan(name, program, deliveryPoints, excluded, ThreadFilter.standard()).withLoad(load);
    }

    /** Whether it is a service that is measured under load. */
    public boolean isService() {
        return load.isPresent();
    }

    /** A copy that runs another program. */
    public ScenarioPlan running(Program other) {
        return new ScenarioPlan(name, other, rules, inherited, load, sizes);
    }

    /** A copy with more JVM options. They follow the inherited ones, so that they become conditions of the cost. */
    public ScenarioPlan withOptions(List<String> options) {
        List<String> words = new ArrayList<>(program.words());
        words.addAll(inherited, options);
        return running(program.withWords(words));
    }

    /** A copy with another name. */
    public ScenarioPlan called(String other) {
        return new ScenarioPlan(other, program, rules, inherited, load, sizes);
    }

    /** A copy that counts other threads. */
    public ScenarioPlan counting(ThreadFilter others) {
        return with(rules.withThreads(others));
    }

    /** A copy with another clock. */
    public ScenarioPlan timed(Clock other) {
        return with(rules.withClock(other));
    }

    /** The same scenario, with these metrics requested too. */
    public ScenarioPlan withMetrics(List<String> labels) {
        return with(rules.withMetrics(labels));
    }

    private ScenarioPlan with(CountingRules others) {
        return new ScenarioPlan(name, program, others, inherited, load, sizes);
    }

    /** A copy that is a service with this load. */
    public ScenarioPlan withLoad(Load other) {
        return new ScenarioPlan(name, program, rules, inherited, Optional.of(other), sizes);
    }

    /** A copy with other sizes. */
    public ScenarioPlan withSizes(Sizes others) {
        return new ScenarioPlan(name, program, rules, inherited, load, others);
    }

    /** A copy that only runs at one size. */
    public ScenarioPlan atSize(long size) {
        return withSizes(new Sizes(List.of(size), OptionalLong.empty()));
    }

    /** A copy without the smaller sizes. */
    public ScenarioPlan atLargestSize() {
        return sizes.isEmpty() ? this : atSize(sizes.largest());
    }

    /** The program with the largest size filled in, if there are sizes. */
    public Program sizedProgram() {
        return sizes.isEmpty() ? program : program.atSize(sizes.largest());
    }

    /** The program with the number of deliveries and the largest size filled in. */
    public Program programFor(long deliveries) {
        return sizedProgram().filled(Map.of(DELIVERIES, Long.toString(deliveries)));
    }

    /** The options inherited from the JVM that runs the tests. */
    public List<String> inheritedOptions() {
        return program.words().subList(0, inherited);
    }

    /** Whether it is a test with {@code @MessageCost}, whose author has no command line to change. */
    public boolean isTest() {
        return program.words().contains(TEST_MAIN_CLASS);
    }

    /** Whether the agent can see where each delivery begins and ends. */
    public boolean hasDeliveryPoint() {
        return !rules.deliveryPoints().isEmpty();
    }

    /**
     * Whether the agent may look for its message loop instead. That takes snapshots, which fix the names of the
     * threads, and so would change what a pattern selects if a thread is renamed later.
     */
    public boolean mayGuessLoop() {
        ThreadFilter threads = rules.threads();
        return !hasDeliveryPoint() && !isService() && (threads.isStandard() || threads.isByDeliveries());
    }

    /** Whether it can only run with a broker. */
    public boolean needsBroker() {
        return needsQueue() || program.mentions(BROKER);
    }

    /** Whether its messages wait in a queue before it starts. */
    public boolean needsQueue() {
        return program.mentions(QUEUE);
    }

    /** The packages and classes of the program's own code, sorted; empty if all its classes are in no package. */
    public List<String> ownPackages(OwnPackages finder) {
        return OwnCode.of(codeFingerprint(finder)).prefixes().stream().sorted().toList();
    }

    /** The part of its fingerprint that lists its own packages and its libraries. */
    public Fingerprint codeFingerprint(OwnPackages finder) {
        List<String> methods = new ArrayList<>(rules.deliveryPoints());
        methods.addAll(rules.inside());
        return finder.fingerprint(program.classPath(), entryMethod(), methods);
    }

    /** The method of the user that one of Postage's main classes calls. */
    private Optional<String> entryMethod() {
        if (isTest()) {
            return Optional.of(name);
        }
        boolean isBenchmark = program.words().contains(BENCHMARK_MAIN_CLASS);
        return isBenchmark
                ? rules.inside().stream().findFirst()
                : Replay.of(program).map(Replay::handler);
    }
}
