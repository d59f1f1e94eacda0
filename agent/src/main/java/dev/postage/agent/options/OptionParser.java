package dev.postage.agent.options;

import dev.postage.agent.collect.LiveSnapshots;
import dev.postage.agent.collect.process.CountsFileLock;
import dev.postage.agent.instrument.metric.ExtraMetric;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.instrument.plan.DeliveryPoint;
import dev.postage.agent.library.ClassPrefixes;
import dev.postage.agent.library.handler.OwnCode;
import dev.postage.agent.metrics.EntriesMetric;
import dev.postage.agent.metrics.ExtraMetrics;
import dev.postage.agent.metrics.OwnCallsMetric;
import dev.postage.agent.sites.BuiltInMetric;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Splits the text of the {@link AgentOptions} into keys and values, and collects them. */
final class OptionParser {
    private static final String VALID =
            "valid keys are out (required), delivery, test, apart, requests, own, snapshots, inside, "
                    + "expect, metrics, retained, dumps, threads, exclude, pin, unit, tree, lines, methods, "
                    + "scaffolding, warmup, iterations, woven, jdk, startup, clock, date, timeouts, seeds, failures, "
                    + "progress, messages, only, loop, loops, peak, contacts, isolated and hold";

    private Optional<Path> out = Optional.empty();
    private final List<DeliveryPoint> deliveries = new ArrayList<>();
    private final List<DeliveryPoint> inside = new ArrayList<>();
    private long expected;
    private final List<Pattern> threads = new ArrayList<>();
    private final List<Pattern> excluded = new ArrayList<>();
    private boolean pinned;
    private boolean tree;
    private boolean treeOfDeliveries;
    private boolean treeOfBackground;
    private Optional<CountingUnit> unit = Optional.empty();
    private Optional<Path> cacheFile = Optional.empty();
    private Optional<Path> jdkCacheFile = Optional.empty();
    private boolean timed;
    private boolean retained;
    private Optional<Path> dumps = Optional.empty();
    private boolean realDate;
    private Optional<Path> contacts = Optional.empty();
    private boolean isolated;
    private Optional<Boolean> separateRows = Optional.empty();
    private final List<DeliveryPoint> tests = new ArrayList<>();
    private final List<String> metrics = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final List<String> own = new ArrayList<>();
    private final List<String> scaffolding = new ArrayList<>();
    private long warmUp;
    private long iterations;
    private boolean held;
    private Optional<Set<String>> methods = Optional.empty();
    private boolean methodsGiven;
    private boolean byLine;
    private boolean longTimeouts;
    private boolean fixedSeeds;
    private boolean skipsFailures;
    private Optional<Path> progress = Optional.empty();
    private String peak = "";
    private Optional<Path> messageLog = Optional.empty();
    private List<Long> only = List.of();
    private int loop = -1;
    private final List<String> loopClasses = new ArrayList<>();
    private String requests = "";
    private long snapshotSeconds = LiveSnapshots.AUTOMATIC;
    private Optional<Path> startupJar = Optional.empty();

    private OptionParser() {}

    /** See {@link AgentOptions#parse}. */
    static AgentOptions parse(String text) {
        OptionParser parser = new OptionParser();
        for (String option : text == null || text.isEmpty() ? List.<String>of() : split(text)) {
            int equals = option.indexOf('=');
            if (equals < 1 || equals == option.length() - 1) {
                throw new IllegalArgumentException(
                        "option '" + option + "' is not of the form key=value (double any comma in a value): " + VALID);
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

    private void option(String key, String value) {
        switch (key) {
            case "out" -> out = Optional.of(OptionValues.path(key, CountsFileLock.unusedName(value)));
            case "delivery" -> deliveries.add(DeliveryPoint.parse(value));
            case "test" -> tests.add(DeliveryPoint.parse(value));
            case "apart" -> separateRows = Optional.of(OptionValues.choice(key, value, "on", "off"));
            case "requests" -> requests = OptionValues.requests(value);
            case "own" -> own.add(value);
            case "snapshots" -> snapshotSeconds = OptionValues.interval(value);
            case "inside" -> inside.add(OptionValues.inside(value));
            case "expect" -> expected = OptionValues.number(key, value);
            case "metrics" -> metrics.add(value);
            case "retained" -> retained = OptionValues.choice(key, value, "on", "off");
            case "dumps" -> dumps = Optional.of(OptionValues.path(key, value));
            case "threads" -> threads.add(OptionValues.glob(value));
            case "exclude" -> excluded.add(OptionValues.glob(value));
            case "pin" -> pinned = OptionValues.choice(key, value, "on", "off");
            case "tree" -> tree(value);
            case "lines" -> lines.add(value);
            case "methods" -> setMethods(key, value);
            case "scaffolding" -> scaffolding.add(value);
            case "warmup" -> warmUp = OptionValues.number(key, value);
            case "iterations" -> iterations = OptionValues.number(key, value);
            case "timeouts" -> longTimeouts = OptionValues.choice(key, value, "long", "usual");
            case "seeds" -> fixedSeeds = OptionValues.choice(key, value, "fixed", "usual");
            case "failures" -> skipsFailures = OptionValues.choice(key, value, "skip", "count");
            case "progress" -> progress = Optional.of(OptionValues.path(key, CountsFileLock.unusedName(value)));
            case "peak" -> peak = value;
            case "messages" -> messageLog = Optional.of(OptionValues.path(key, value));
            case "only" -> only = MessageOptions.numbers(key, value);
            // numbers of options start at 1
            case "loop" -> loop = (int) OptionValues.number(key, value) - 1;
            case "loops" -> loopClasses.add(value);
            case "hold" -> held = OptionValues.choice(key, value, "on", "off");
            case "unit" -> unit = Optional.of(OptionValues.unit(value));
            case "woven" -> cacheFile = Optional.of(OptionValues.path(key, value));
            case "clock" -> timed = OptionValues.choice(key, value, "work", "real");
            case "date" -> realDate = OptionValues.choice(key, value, "real", "auto");
            case "contacts" -> contacts = Optional.of(OptionValues.path(key, value));
            case "isolated" -> isolated = OptionValues.choice(key, value, "on", "off");
            case "startup" -> startupJar = Optional.of(OptionValues.path(key, value));
            case "jdk" -> jdkCacheFile = Optional.of(OptionValues.path(key, value));
            default -> throw new IllegalArgumentException("option '" + key + "' is unknown: " + VALID);
        }
    }

    private void tree(String value) {
        treeOfDeliveries = value.equals("deliveries");
        treeOfBackground = value.equals("background");
        tree = treeOfDeliveries || treeOfBackground || value.equals("on");
        if (!tree && !value.equals("off")) {
            throw new IllegalArgumentException("option tree=" + value + " is invalid: use on, off or deliveries");
        }
    }

    private AgentOptions options() {
        if (out.isEmpty()) {
            throw new IllegalArgumentException("option out is missing: name the counts file with out=FILE; " + VALID);
        }
        if (!tree && (!lines.isEmpty() || warmUp > 0)) {
            throw new IllegalArgumentException("the options lines and warmup apply to call paths: add tree=on");
        }
        if (dumps.isPresent() && !retained) {
            throw new IllegalArgumentException("the option dumps applies to retained memory: add retained=on");
        }
        // a JVM that Postage starts (pin=on) is told what to count, so it does not look for tests
        boolean separately = separateRows.isPresent() ? separateRows.get() : !pinned;
        boolean tracked =
                requests.isEmpty() ? separately && expected == 0 && inside.isEmpty() : !requests.equals("off");
        if (tracked && !inside.isEmpty()) {
            throw new IllegalArgumentException(
                    "the options requests and inside both choose what is counted: remove one of them");
        }
        Optional<OwnCode> handlers = tracked && separately && findsHandlers() ? OwnCode.of(own) : Optional.empty();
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
                timed,
                separately,
                List.copyOf(tests),
                treeOfDeliveries || (tree && iterations > 0),
                treeOfBackground,
                realDate,
                contacts,
                isolated,
                extraMetrics(handlers),
                // only the JVMs that Postage starts have a default limit on the work under locks
                pinned || requests.equals("threads") || metrics.contains(BuiltInMetric.LOCKS_INSTRUCTIONS.label()),
                retained,
                dumps,
                List.copyOf(lines),
                tree && iterations > 0 ? iterations / 2 : warmUp,
                iterations,
                held,
                startupJar,
                tracked,
                requests.equals("threads"),
                handlers,
                // another thread would take hash codes out of the fixed sequence
                pinned && snapshotSeconds == LiveSnapshots.AUTOMATIC ? LiveSnapshots.OFF : snapshotSeconds,
                longTimeouts,
                fixedSeeds,
                skipsFailures,
                !methodsGiven && separately && !pinned && runsTests() ? Optional.of(Set.of()) : methods,
                byLine,
                List.copyOf(scaffolding),
                progress,
                new MessageOptions(
                        messageLog,
                        only,
                        loop,
                        List.copyOf(loopClasses),
                        peak.isEmpty() ? Optional.empty() : Optional.of(PeakOptions.parse(peak, own))));
    }

    private void setMethods(String key, String value) {
        methodsGiven = true;
        byLine = value.equals("lines");
        methods = switch (value) {
            case "off" -> Optional.empty();
            case "on", "lines" -> Optional.of(Set.of());
            default -> Optional.of(OptionValues.linesOf(key, value));
        };
    }

    /**
     * Whether this JVM runs tests: the user has named some, or its main class is not the program's own, as with a test
     * runner. A service then avoids the overhead of totalling methods.
     */
    private boolean runsTests() {
        return !tests.isEmpty() || OwnCode.of(List.of()).isEmpty();
    }

    /**
     * Whether to look for the handlers of unknown frameworks. A user who names tests or a delivery point has already
     * said what to count.
     */
    private boolean findsHandlers() {
        boolean told = !tests.isEmpty() || (!deliveries.isEmpty() && !requests.equals("threads"));
        return !pinned && (!told || !own.isEmpty());
    }

    private List<ExtraMetric> extraMetrics(Optional<OwnCode> handlers) {
        List<ExtraMetric> all = new ArrayList<>(ExtraMetrics.of(metrics));
        if (handlers.isPresent() && requests.equals("threads") && !tree) {
            all.add(new OwnCallsMetric(handlers.get()));
        }
        if (!lines.isEmpty()) {
            all.add(new EntriesMetric(new ClassPrefixes(lines)));
        }
        return all;
    }
}
