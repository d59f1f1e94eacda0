package dev.postage.agent;

import dev.postage.agent.instrument.CountingUnit;
import dev.postage.agent.instrument.DeliveryPoint;
import dev.postage.agent.instrument.ExtraMetric;
import dev.postage.agent.metrics.ExtraMetrics;
import java.lang.management.ManagementFactory;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The agent's options: {@code key=value} pairs separated by commas. A comma in a value is doubled, as in
 * {@code delivery=shop.Till#rings up,, twice}.
 *
 * @param out where the counts file goes
 * @param deliveries delivery points; empty for the known listener annotations
 * @param inside count only these methods and what they call; empty to count everything
 * @param expected number of deliveries planned, 0 when unknown
 * @param threads name patterns of the threads written to the file; empty for all
 * @param excluded class name patterns that are not counted
 * @param pinned whether sources of nondeterminism, such as seeds and hash codes, are fixed
 * @param cacheFile the cache of instrumented classes (option {@code woven}); empty to instrument every class in every
 *     JVM
 * @param unit what counts as an instruction; empty for the most exact unit that this JVM allows
 * @param tree whether to count by call path too
 * @param jdkCacheFile a read-only cache of JDK classes that were instrumented without delivery points; empty if there
 *     is none
 * @param follows whether to count the tasks that the {@code inside} methods hand to other threads
 * @param timed whether the program gets the virtual clock; requires Postage's patched {@code java.base}
 * @param apart whether each test and listener is counted separately
 * @param tests further test methods, besides those with a known annotation
 * @param treeOfDeliveries whether to write only the call paths that ran between the first and the last delivery
 * @param realDate whether the program gets the real date from the start, even with the virtual clock
 * @param contacts where the program's contacts with the outside world are logged; empty if nobody will read them
 * @param metrics what is counted in addition to instructions, objects and bytes
 * @param retained whether to measure the live memory after the last planned delivery, or at exit if none is planned
 */
record AgentOptions(
        Path out,
        List<DeliveryPoint> deliveries,
        List<DeliveryPoint> inside,
        long expected,
        List<Pattern> threads,
        List<Pattern> excluded,
        boolean pinned,
        Optional<CountingUnit> unit,
        boolean tree,
        Optional<Path> cacheFile,
        Optional<Path> jdkCacheFile,
        boolean follows,
        boolean timed,
        boolean apart,
        List<DeliveryPoint> tests,
        boolean treeOfDeliveries,
        boolean realDate,
        Optional<Path> contacts,
        List<ExtraMetric> metrics,
        boolean retained) {

    private static final String VALID =
            "valid keys are out (required), delivery, test, apart, inside, follow, expect, metrics, retained, threads, exclude, pin, unit, tree, woven, jdk, clock, date and contacts";

    /** The placeholder for the process ID in {@code out}. */
    private static final String PID = "{pid}";

    /**
     * Reads the text after {@code -javaagent:jar=}.
     *
     * @throws IllegalArgumentException on an unknown key, a key without value, a bad value or a missing {@code out}
     */
    static AgentOptions parse(String text) {
        Parser parser = new Parser();
        for (String option : text == null || text.isEmpty() ? List.<String>of() : split(text)) {
            int equals = option.indexOf('=');
            if (equals < 1 || equals == option.length() - 1) {
                throw new IllegalArgumentException("option '" + option
                        + "' is not of the form key=value (write a comma in a value twice): " + VALID);
            }
            parser.option(option.substring(0, equals), option.substring(equals + 1));
        }
        return parser.options();
    }

    /** Splits at single commas. No option is empty, so two commas in a row always stand for a literal comma. */
    private static List<String> split(String text) {
        List<String> options = new ArrayList<>();
        StringBuilder option = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == ',' && text.startsWith(",", i + 1)) {
                i++;
            } else if (c == ',') {
                options.add(option.toString());
                option.setLength(0);
                continue;
            }
            option.append(c);
        }
        options.add(option.toString());
        return options;
    }

    /**
     * Describes the options that affect instrumentation. Built by hand, because a record's {@code toString} uses method
     * handles.
     */
    String cacheKey(CountingUnit counted) {
        StringBuilder text = new StringBuilder(jdkCacheKey(counted));
        for (DeliveryPoint delivery : deliveries) {
            text.append(", ").append(delivery.text());
        }
        for (DeliveryPoint method : inside) {
            text.append(", inside ").append(method.text());
        }
        if (apart) {
            text.append(", tests");
        }
        for (DeliveryPoint test : tests) {
            text.append(", test ").append(test.text());
        }
        return text.toString();
    }

    /** Describes the options that affect the instrumentation of classes without delivery points. */
    String jdkCacheKey(CountingUnit counted) {
        return (pinned ? "pinned, " : "not pinned, ")
                .concat(tree ? "by call path, " : "")
                .concat(timed ? "time by work, " : "")
                .concat(counted.word());
    }

    /** Whether contacts with the outside world matter, because the date or the random seeds may be fixed. */
    boolean tracksContacts() {
        return pinned || timed;
    }

    /** Whether a delivery point may be in a JDK class, in which case the shared JDK cache can't be used. */
    boolean mayDeliverInJdk() {
        for (DeliveryPoint delivery : deliveries) {
            if (delivery.mayBeInJdk()) {
                return true;
            }
        }
        return false;
    }

    /** Translates a glob with {@code *} and {@code ?}. */
    static Pattern glob(String glob) {
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < glob.length(); i++) {
            char c = glob.charAt(i);
            if (c == '*') {
                regex.append(".*");
            } else if (c == '?') {
                regex.append('.');
            } else {
                regex.append(Pattern.quote(String.valueOf(c)));
            }
        }
        return Pattern.compile(regex.toString(), Pattern.DOTALL);
    }

    private static final class Parser {
        private Optional<Path> out = Optional.empty();
        private final List<DeliveryPoint> deliveries = new ArrayList<>();
        private final List<DeliveryPoint> inside = new ArrayList<>();
        private long expected;
        private final List<Pattern> threads = new ArrayList<>();
        private final List<Pattern> excluded = new ArrayList<>();
        private boolean pinned;
        private boolean tree;
        private boolean treeOfDeliveries;
        private Optional<CountingUnit> unit = Optional.empty();
        private Optional<Path> cacheFile = Optional.empty();
        private Optional<Path> jdkCacheFile = Optional.empty();
        private boolean follows;
        private boolean timed;
        private boolean retained;
        private boolean realDate;
        private Optional<Path> contacts = Optional.empty();
        private Optional<Boolean> apart = Optional.empty();
        private final List<DeliveryPoint> tests = new ArrayList<>();
        private final List<String> metrics = new ArrayList<>();

        private void option(String key, String value) {
            switch (key) {
                case "out" -> out = Optional.of(path(key, ofProcess(value)));
                case "delivery" -> deliveries.add(DeliveryPoint.parse(value));
                case "test" -> tests.add(DeliveryPoint.parse(value));
                case "apart" -> apart = Optional.of(choice(key, value, "on", "off"));
                case "inside" -> inside.add(inside(value));
                case "follow" -> follows = choice(key, value, "on", "off");
                case "expect" -> expected = number(value);
                case "metrics" -> metrics.add(value);
                case "retained" -> retained = choice(key, value, "on", "off");
                case "threads" -> threads.add(glob(value));
                case "exclude" -> excluded.add(glob(value));
                case "pin" -> pinned = choice(key, value, "on", "off");
                case "tree" -> tree(value);
                case "unit" -> unit = Optional.of(unit(value));
                case "woven" -> cacheFile = Optional.of(path(key, value));
                case "clock" -> timed = choice(key, value, "work", "real");
                case "date" -> realDate = choice(key, value, "real", "auto");
                case "contacts" -> contacts = Optional.of(path(key, value));
                case "jdk" -> jdkCacheFile = Optional.of(path(key, value));
                default -> throw new IllegalArgumentException("option '" + key + "' is unknown: " + VALID);
            }
        }

        private void tree(String value) {
            treeOfDeliveries = value.equals("deliveries");
            tree = treeOfDeliveries || value.equals("on");
            if (!tree && !value.equals("off")) {
                throw new IllegalArgumentException("option tree=" + value + " is invalid: use on, off or deliveries");
            }
        }

        private static String ofProcess(String name) {
            return name.contains(PID)
                    ? name.replace(
                            PID,
                            String.valueOf(ManagementFactory.getRuntimeMXBean().getPid()))
                    : name;
        }

        private static Path path(String key, String value) {
            try {
                return Path.of(value).toAbsolutePath();
            } catch (InvalidPathException e) {
                throw new IllegalArgumentException(
                        "option " + key + "=" + value + " is not a valid path: " + e.getReason(), e);
            }
        }

        /** Refuses JDK methods: the agent calls the JDK too, so its own work would count as inside them. */
        private static DeliveryPoint inside(String value) {
            DeliveryPoint method = DeliveryPoint.parse(value);
            if (method.mayBeInJdk()) {
                throw new IllegalArgumentException("option inside=" + value
                        + " names a JDK method, which is not supported: name the method of your program that calls it");
            }
            return method;
        }

        private static long number(String value) {
            try {
                long number = Long.parseLong(value);
                if (number > 0) {
                    return number;
                }
            } catch (NumberFormatException e) {
                // reported below
            }
            throw new IllegalArgumentException(
                    "option expect=" + value + " is invalid: give the planned number of deliveries, 1 or more");
        }

        /** Returns true for the first of two allowed values, and false for the second. */
        private static boolean choice(String key, String value, String one, String other) {
            if (value.equals(one) || value.equals(other)) {
                return value.equals(one);
            }
            throw new IllegalArgumentException(
                    "option " + key + "=" + value + " is invalid: use " + one + " or " + other);
        }

        private static CountingUnit unit(String value) {
            for (CountingUnit unit : CountingUnit.values()) {
                if (unit.word().equals(value)) {
                    return unit;
                }
            }
            throw new IllegalArgumentException(
                    "option unit=" + value + " is invalid: use instructions or outside-intrinsics, or leave it out");
        }

        private AgentOptions options() {
            if (out.isEmpty()) {
                throw new IllegalArgumentException(
                        "option out is missing: name the counts file with out=FILE; " + VALID);
            }
            return new AgentOptions(
                    out.get(),
                    List.copyOf(deliveries),
                    List.copyOf(inside),
                    expected,
                    List.copyOf(threads),
                    List.copyOf(excluded),
                    pinned,
                    unit,
                    tree,
                    cacheFile,
                    jdkCacheFile,
                    follows,
                    timed,
                    // a JVM that Postage starts (pin=on) is told what to count, so it does not look for tests
                    apart.isPresent() ? apart.get() : !pinned,
                    List.copyOf(tests),
                    treeOfDeliveries,
                    realDate,
                    contacts,
                    ExtraMetrics.of(metrics),
                    retained);
        }
    }
}
