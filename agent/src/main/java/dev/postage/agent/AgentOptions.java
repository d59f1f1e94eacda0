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
 * The agent's options, {@code key=value} separated by commas. A comma in a value is written twice: {@code
 * delivery=shop.Till#rings up,, twice}.
 *
 * @param out where the counts file goes
 * @param deliveries delivery points; empty for the known listener annotations
 * @param inside methods below which alone is counted, each on its thread; empty where everything is
 * @param expected number of deliveries planned, 0 when unknown
 * @param threads name patterns of the threads written to the file; empty for all
 * @param excluded class name patterns that are not counted
 * @param pinned whether what moves counts from run to run is fixed
 * @param cacheFile where woven classes are kept; empty when each JVM weaves them anew
 * @param unit what instruction counts count; empty for what this VM allows
 * @param tree whether counts are kept by call path too
 * @param jdkCacheFile where classes of the JDK are kept that were woven beforehand, for no delivery point; empty when there are none
 * @param follows whether tasks count too that the methods of {@code inside} hand to other threads
 * @param timed whether time follows the work; only in a JVM whose {@code java.base} is Postage's
 * @param apart whether the costs of delivery points are told apart, and tests are delivery points
 * @param tests tests besides the methods with a known annotation
 * @param treeOfDeliveries whether only those call paths are written that ran from the first delivery to the last
 * @param realDate whether the program gets the real date from the start, even if time follows the work
 * @param contacts where the program's contacts with the outside world are logged; empty if nobody will read them
 * @param metrics what is counted in addition to instructions, objects and bytes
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
        List<ExtraMetric> metrics) {

    private static final String VALID =
            "valid keys are out (required), delivery, test, apart, inside, follow, expect, metrics, threads, exclude, pin, unit, tree, woven, jdk, clock, date and contacts";

    /** Stands in {@code out} for the number of the process. */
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
                        + "' found, key=value expected, with a comma in a value written twice: " + VALID);
            }
            parser.option(option.substring(0, equals), option.substring(equals + 1));
        }
        return parser.options();
    }

    /** Two commas cannot part options, of which none is empty: they are one comma of a value. */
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

    /** What decides how a class is woven. The texts of records would be made by method handles. */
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

    /** What decides how a class without a delivery point is woven. */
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

    /** Whether classes of the JDK are woven in a way of their own: one may hold a delivery point. */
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
                throw new IllegalArgumentException(
                        "option tree=" + value + " found, on, off or deliveries expected: choose one");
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
                throw new IllegalArgumentException("option " + key + "=" + value + " is no path: " + e.getReason(), e);
            }
        }

        /** What the agent itself does with classes of the JDK would be below their methods too. */
        private static DeliveryPoint inside(String value) {
            DeliveryPoint method = DeliveryPoint.parse(value);
            if (method.mayBeInJdk()) {
                throw new IllegalArgumentException("option inside=" + value
                        + " found, a method of the program expected: name the one that calls it");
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
                // falls through to the sentence below
            }
            throw new IllegalArgumentException("option expect=" + value
                    + " found, a whole number from 1 expected: say how many deliveries are planned");
        }

        /** Whether it is the first of the two words. */
        private static boolean choice(String key, String value, String one, String other) {
            if (value.equals(one) || value.equals(other)) {
                return value.equals(one);
            }
            throw new IllegalArgumentException(
                    "option " + key + "=" + value + " found, " + one + " or " + other + " expected: choose one");
        }

        private static CountingUnit unit(String value) {
            for (CountingUnit unit : CountingUnit.values()) {
                if (unit.word().equals(value)) {
                    return unit;
                }
            }
            throw new IllegalArgumentException("option unit=" + value
                    + " found, instructions or outside-intrinsics expected: choose one, or leave it out");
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
                    // a JVM that is measured by itself is told what to count
                    apart.isPresent() ? apart.get() : !pinned,
                    List.copyOf(tests),
                    treeOfDeliveries,
                    realDate,
                    contacts,
                    ExtraMetrics.of(metrics));
        }
    }
}
