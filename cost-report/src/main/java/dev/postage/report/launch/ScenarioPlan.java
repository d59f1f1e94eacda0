package dev.postage.report.launch;

import dev.postage.report.launch.classpath.OwnPackages;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.ThreadFilter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * How a scenario is run and which part of it is counted.
 *
 * @param name what reports and error messages call it
 * @param program what is started, with <code>{n}</code>, <code>{broker}</code> and <code>{queue}</code> in its arguments
 * @param deliveryPoints methods or annotations at which a delivery is handled; if empty, whole runs are counted
 * @param inside count only these methods, what they call and the tasks that they hand over; if empty, everything is
 *     counted
 * @param excluded class name patterns left uncounted
 * @param threads the threads that do the work
 * @param clock the clock that the program sees
 * @param inherited how many of the program's first words are options inherited from the JVM that runs the tests; they come before
 *     Postage's agent, and a baseline need not match them
 * @param metrics the labels of the metrics that the agent only counts on request, such as
 *     {@code calls(com.acme.Prices#lookUp)}
 * @param load present if the program is a service that gets its requests from outside; it then always has the real clock
 * @param sizes the values of <code>{size}</code>. A run gets the largest
 */
public record ScenarioPlan(
        String name,
        Program program,
        List<String> deliveryPoints,
        List<String> inside,
        List<String> excluded,
        ThreadFilter threads,
        Clock clock,
        int inherited,
        List<String> metrics,
        Optional<Load> load,
        Sizes sizes) {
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

    /** Runs a test with {@code @MessageCost}. Its last argument is a file with the system properties of the test JVM. */
    static final String TEST_MAIN_CLASS = "dev.postage.junit.MeasuredTest";

    /** Runs a JMH benchmark. It is in the agent's jar, which the JVM adds to the class path. */
    static final String BENCHMARK_MAIN_CLASS = "dev.postage.jmh.BenchmarkMain";

    public ScenarioPlan {
        deliveryPoints = List.copyOf(deliveryPoints);
        inside = List.copyOf(inside);
        excluded = List.copyOf(excluded);
        metrics = metrics.stream().distinct().sorted().toList();
        clock = load.isPresent() ? Clock.REAL : clock;
    }

    /** A program from the command line or a configuration, before it gets its metrics and sizes. */
    public ScenarioPlan(
            String name,
            Program program,
            List<String> deliveryPoints,
            List<String> inside,
            List<String> excluded,
            ThreadFilter threads,
            Clock clock) {
        this(
                name,
                program,
                deliveryPoints,
                inside,
                excluded,
                threads,
                clock,
                0,
                List.of(),
                Optional.empty(),
                Sizes.NONE);
    }

    /** A scenario with the real clock in which all methods are counted. */
    public ScenarioPlan(
            String name, Program program, List<String> deliveryPoints, List<String> excluded, ThreadFilter threads) {
        this(name, program, deliveryPoints, List.of(), excluded, threads, Clock.REAL);
    }

    /** A service. Its delivery points, if it has any, are its listeners. */
    public static ScenarioPlan ofService(
            String name, Program program, List<String> deliveryPoints, List<String> excluded, Load load) {
        return new ScenarioPlan(
                name,
                program,
                deliveryPoints,
                List.of(),
                excluded,
                ThreadFilter.standard(),
                Clock.REAL,
                0,
                List.of(),
                Optional.of(load),
                Sizes.NONE);
    }

    /** Whether it is a service that is measured under load. */
    public boolean isService() {
        return load.isPresent();
    }

    /** A copy that counts other threads. */
    public ScenarioPlan counting(ThreadFilter others) {
        return new ScenarioPlan(
                name, program, deliveryPoints, inside, excluded, others, clock, inherited, metrics, load, sizes);
    }

    /** A copy that runs another program. */
    public ScenarioPlan running(Program other) {
        return new ScenarioPlan(
                name, other, deliveryPoints, inside, excluded, threads, clock, inherited, metrics, load, sizes);
    }

    /** A copy with another name. */
    public ScenarioPlan called(String other) {
        return new ScenarioPlan(
                other, program, deliveryPoints, inside, excluded, threads, clock, inherited, metrics, load, sizes);
    }

    /** A copy with another clock. */
    public ScenarioPlan timed(Clock other) {
        return new ScenarioPlan(
                name, program, deliveryPoints, inside, excluded, threads, other, inherited, metrics, load, sizes);
    }

    /** The same scenario, with these metrics requested too. */
    public ScenarioPlan withMetrics(List<String> labels) {
        List<String> all = Stream.concat(metrics.stream(), labels.stream()).toList();
        return new ScenarioPlan(
                name, program, deliveryPoints, inside, excluded, threads, clock, inherited, all, load, sizes);
    }

    /** A copy with other sizes. */
    public ScenarioPlan withSizes(Sizes others) {
        return new ScenarioPlan(
                name, program, deliveryPoints, inside, excluded, threads, clock, inherited, metrics, load, others);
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
        return !deliveryPoints.isEmpty();
    }

    /** Whether it can only run with a broker. */
    public boolean needsBroker() {
        return needsQueue() || program.mentions(BROKER);
    }

    /** Whether its messages wait in a queue before it starts. */
    public boolean needsQueue() {
        return program.mentions(QUEUE);
    }

    /** The packages of the program's own code, as {@link OwnPackages#entries} lists them. */
    public String ownPackages(OwnPackages finder) {
        return codeEntries(finder).get(Fingerprint.PACKAGES);
    }

    /** The entries of its fingerprint that list its own packages and its libraries. */
    public Map<String, String> codeEntries(OwnPackages finder) {
        return finder.entries(
                program.classPath(),
                isTest()
                        ? Optional.of(name)
                        : program.words().contains(BENCHMARK_MAIN_CLASS)
                                ? inside.stream().findFirst()
                                : Optional.empty(),
                Stream.concat(deliveryPoints.stream(), inside.stream()).toList());
    }
}
