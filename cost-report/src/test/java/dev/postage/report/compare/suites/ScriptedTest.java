package dev.postage.report.compare.suites;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CodeCounts.Use;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.ProductionCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.BuildResult.Status;
import dev.postage.report.cost.methods.MethodCost;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One test in one run, written like {@code a=9000 m0=8000 m1x10=7000}: the test {@code A.runs} takes 9,000
 * instructions, of which 8,000 are in one call of {@code Cart.m0}, and 7,000 in ten calls of {@code m1}. Further words:
 *
 * <ul>
 *   <li>{@code m0>m1x10=7000}: the cost of direct calls on an unchanged line of {@code m0};
 *       {@code >>} on its changed one
 *   <li>{@code own=N}: the instructions of each method itself; {@code lambda=N}: those of the lambda in {@code m0}
 *   <li>{@code json-bind=N} and {@code json-api=N}: those of a jar
 *   <li>{@code objects=N}, {@code bytes=N}: what the test and its last method allocate, or with {@code throughout}
 *       all its methods and calls
 *   <li>{@code once=N}: further one-time work; {@code runs=N}: how often it runs; {@code peak=N}: its costliest run
 *   <li>{@code edited}; {@code recompiled}, with the same source; {@code nested}, in the class {@code A$Inner}
 *   <li>{@code fails}, {@code hangs}, {@code skipped}, {@code retried}, {@code lost}, {@code overflows}: how it ends
 *   <li>{@code throws}: it ends with an exception, but the build reports no failure;
 *       {@code expected}: its annotation asks for that
 *   <li>{@code uncounted}: its JVM cannot count {@code Cart}; {@code exact}: its JVM counts in another unit
 *   <li>{@code waitless}: its JVM does not count waits; {@code jvms=N}: so many JVMs have the same counts
 *   <li>{@code mocks=N}: further instructions in scaffolding; {@code whole}: its JVM does not keep that apart
 *   <li>{@code incidental=N}, {@code turns=N}, {@code mock.calls=N}: those events of each of its methods and calls
 *   <li>{@code locks=N}, {@code shared=N}: how often they take a lock, and how many shared ones each call takes
 *   <li>{@code thrown=N}, {@code frames=N}: how many of their calls throw, and the stack frames that they capture
 *   <li>{@code set-up:WORD}, {@code thread:WORD}: the same words for its set-up, and for a thread that it feeds
 *   <li>{@code started:WORD}: the same for a thread that it starts itself
 *   <li>{@code sql.statements=N}, or another of the {@link #METRICS}: like {@code objects}
 *   <li>{@code first:WORD}, {@code cheapest:WORD}: what differs in its first run, and in its cheapest later one
 *   <li>{@code endpoint}: it is the endpoint {@code /a}, and its runs are requests; {@code direct}: on a test's thread;
 *       {@code async}: other threads do all the work of its first request
 *   <li>{@code inlines}: it has a copy of {@code m0}; {@code inlines=2}: of its changed version
 *   <li>{@code beside-edit}: another test in the Kotlin file of such a test is edited
 *   <li>{@code mockito=N}: the part of its {@code mocks} that is that library's own code
 *   <li>{@code random}, {@code clock}: its class has a source of data that can be seeded, or one that cannot
 *   <li>{@code untotalled}: the cost of its methods with their callees is unknown
 *   <li>{@code movable}: it makes a call, by which it can be recognised in another class
 *   <li>{@code removed}: only its class remains, so that no new class looks like that one renamed
 *   <li>{@code arguments=N}: the digest of its arguments; {@code loop=N}: the instructions of the test method itself
 * </ul>
 */
record ScriptedTest(String name, Map<String, Long> words) {
    /** The extra metrics of every counts file. */
    static final List<String> METRICS = List.of(
            "sql.statements",
            "http.calls",
            "socket.writes",
            "file.reads",
            "file.writes",
            "bytes.processed",
            "file.bytes.written",
            "exceptions",
            "waits",
            "waits.micros");

    private static final Cost NONE = new Cost(0, 0, 0);
    private static final Pattern CALL = Pattern.compile("(m\\d)(?:(>+)([A-Za-w\\d]+))?(?:x(\\d+))?");

    private static final Pattern WORD = Pattern.compile(
            "((set-up|thread|started|first|cheapest):)?([a-z]|t\\d+|" + CALL + "|" + String.join("|", METRICS)
                    + "|own|json-(api|bind)|objects|bytes|once|runs|peak|edited|recompiled|nested|fails|hangs|skipped|retried|lost"
                    + "|overflows|uncounted|exact|mocks|whole|incidental|turns|locks|shared|mock.calls"
                    + "|thrown|frames|random|clock|inlines|beside-edit|mockito"
                    + "|endpoint|direct|untotalled|arguments|loop|lambda|throughout|waitless|jvms|async|throws|movable|removed"
                    + "|expected)");

    /** Semicolons separate the tests. */
    static List<ScriptedTest> parseAll(String run) {
        return Stream.of(run.split(";", 0))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(ScriptedTest::parse)
                .toList();
    }

    private static ScriptedTest parse(String text) {
        Map<String, Long> words = new LinkedHashMap<>();
        for (String word : text.split(" +", 0)) {
            String[] parts = word.split("=", 2);
            if (!words.isEmpty() && !WORD.matcher(parts[0]).matches()) {
                throw new IllegalArgumentException("unknown word " + word + " in " + text);
            }
            words.put(parts[0], parts.length > 1 ? Long.parseLong(parts[1].replace("k", "000")) : 0);
        }
        return new ScriptedTest(words.keySet().iterator().next(), words);
    }

    /** Its words with this prefix, if it has any. */
    Stream<ScriptedTest> part(String prefix) {
        Map<String, Long> own = new LinkedHashMap<>();
        words.keySet().stream()
                .filter(word -> word.startsWith(prefix + ":"))
                .forEach(word -> own.put(word.substring(prefix.length() + 1), words.get(word)));
        return own.isEmpty() ? Stream.empty() : Stream.of(new ScriptedTest(name, own));
    }

    ProductionCounts.Scaffolding scaffolding(ToIntFunction<CodeCounts.Unit> index) {
        Map<String, Long> rest = new LinkedHashMap<>(words);
        rest.remove("mocks");
        PointCounts without = new ScriptedTest(name, rest).counts();
        return new ProductionCounts.Scaffolding(
                new Cost(number("mocks"), 0, 0),
                new Cost((runs() - 1) * number("mocks"), 0, 0),
                without.lowest(),
                without.highest(),
                is("loop") && is("mocks") ? List.of(itself(index)) : mockito(index));
    }

    private List<Use> mockito(ToIntFunction<CodeCounts.Unit> index) {
        return is("mockito")
                ? List.of(
                        new Use(index.applyAsInt(new CodeCounts.Library("mockito-5.jar", 1)), number("mockito"), 0, 0))
                : List.of();
    }

    boolean is(String word) {
        return words.containsKey(word);
    }

    long number(String word) {
        return words.getOrDefault(word, 0L);
    }

    String className() {
        return name.toUpperCase(Locale.ROOT) + (is("nested") ? "$Inner" : "");
    }

    String sourceFile() {
        return name.toUpperCase(Locale.ROOT) + (is("inlines") ? ".kt" : ".java");
    }

    Stream<BuildResult.Outcome> outcomes(Path module) {
        Status passed = is("retried") ? Status.RETRIED : Status.PASSED;
        Status status = is("fails") || is("hangs") ? Status.FAILED : is("skipped") ? Status.SKIPPED : passed;
        return LongStream.range(0, is("removed") ? 0 : words.getOrDefault("runs", 1L))
                .mapToObj(run -> new BuildResult.Outcome(
                        module,
                        className(),
                        is("runs") ? "runs[" + run + "]" : "runs",
                        status,
                        is("hangs") ? "timed out" : "wrong"));
    }

    private long runs() {
        return words.getOrDefault("runs", is("retried") ? 2L : 1L);
    }

    PointCounts counts() {
        return counts("runs");
    }

    PointCounts counts(String method) {
        ScriptedTest first = with("first");
        Cost later = total(Math.min(1, runs() - 1), 0);
        MethodName row =
                is("endpoint") ? new MethodName("", "/" + name, "") : new MethodName(className(), method, "()V");
        long thrown = is("fails") || is("hangs") || is("retried") || is("throws") ? 1 : 0;
        return new PointCounts(
                row.className(),
                row,
                runs(),
                thrown,
                first.total(1, number("once")),
                total(runs() - 1, 0),
                with("cheapest").total(Math.min(1, runs() - 1), 0),
                is("peak") ? new Cost(number("peak"), 0, 0) : later);
    }

    private ScriptedTest with(String prefix) {
        Map<String, Long> all = new LinkedHashMap<>(words);
        part(prefix).forEach(part -> all.putAll(part.words));
        return new ScriptedTest(name, all);
    }

    private Cost total(long runs, long oneTime) {
        return new Cost(
                runs * (number(name) + number("mocks")) + oneTime,
                runs * number("objects"),
                runs * number("bytes"),
                MetricCount.nonZero(
                        METRICS.stream()
                                .mapToLong(metric -> runs * number(metric))
                                .toArray(),
                        0));
    }

    ServiceCounts.Row serviceRow() {
        ServiceCounts.Kind kind = is("endpoint") ? ServiceCounts.Kind.ENDPOINT : ServiceCounts.Kind.TEST;
        return new ServiceCounts.Row(kind, is("direct"), is("async") ? counts().first() : NONE, NONE);
    }

    /** @param index gives each unit of code its number in the counts file */
    CodeCounts.Point details(ScriptedCode code, ToIntFunction<CodeCounts.Unit> index) {
        List<Use> uses = new ArrayList<>(mockito(index));
        if (!is("endpoint")) {
            uses.add(itself(index));
        }
        List<InclusiveCost> costs = new ArrayList<>();
        String last = words.keySet().stream().filter(CALL.asMatchPredicate()).reduce("", (one, next) -> next);
        words.forEach((word, instructions) -> {
            Matcher call = CALL.matcher(word);
            if (word.startsWith("json-")) {
                uses.add(new Use(index.applyAsInt(code.jar(word)), instructions, 0, 0));
            } else if (word.equals("lambda")) {
                uses.add(new Use(index.applyAsInt(new CodeCounts.Method(ScriptedCode.LAMBDA)), instructions, 0, 0));
            } else if (call.matches()) {
                InclusiveCost cost = cost(call, word.equals(last) || is("throughout") ? runs() : 0);
                costs.add(cost);
                if (call.group(2) == null) {
                    uses.add(new Use(
                            index.applyAsInt(new CodeCounts.Method(cost.method())),
                            words.getOrDefault("own", 3L),
                            0,
                            0));
                }
            }
        });
        Optional<CodeCounts.HandedOver> started = part("started")
                .findFirst()
                .map(work -> new CodeCounts.HandedOver(
                        work.counts().first(), NONE, NONE, NONE, work.details(code, index), false));
        return new CodeCounts.Point(
                new Cost(number("once"), 0, 0),
                NONE,
                uses,
                (int) number("arguments"),
                is("overflows") ? "it overflowed the stack in Cart.m5" : "",
                started,
                is("untotalled") ? List.of() : costs);
    }

    private Use itself(ToIntFunction<CodeCounts.Unit> index) {
        return new Use(
                index.applyAsInt(new CodeCounts.Method(counts().method())), words.getOrDefault("loop", 1L), 0, 0);
    }

    private InclusiveCost cost(Matcher call, long allocatingRuns) {
        String method = call.group(1);
        String descriptor = call.group(2) == null
                ? "()V"
                : new SourceSite(
                                "Cart.java",
                                call.group(2).equals(">") ? 99 : ScriptedCode.lineOf(method),
                                "",
                                "Cart#" + call.group(3))
                        .appendTo("()V");
        long calls = call.group(4) == null ? 1 : Long.parseLong(call.group(4));
        return new InclusiveCost(
                new MethodName("Cart", method, descriptor),
                runs() * calls,
                runs() * number(call.group()),
                allocatingRuns * number("objects"),
                events(allocatingRuns));
    }

    private Map<String, Long> events(long allocatingRuns) {
        Map<String, Long> events = new HashMap<>(Map.of(
                InclusiveCost.ARRAY_BYTES, allocatingRuns * number("bytes"),
                InclusiveCost.INCIDENTAL, runs() * number("incidental"),
                InclusiveCost.SCAFFOLDING, runs() * number("mocks"),
                InclusiveCost.TURNS, number("turns"),
                InclusiveCost.LOCKS, number("locks"),
                InclusiveCost.SHARED_LOCKS, number("shared"),
                InclusiveCost.THROWN, number("thrown"),
                MethodCost.STACK_FRAMES, number("frames"),
                InclusiveCost.MOCK_CALLS, number("mock.calls")));
        if (allocatingRuns > 0) {
            Stream.of("sql.statements", "http.calls")
                    .forEach(
                            metric -> events.put(metric, with("first").number(metric) + (runs() - 1) * number(metric)));
        }
        return events;
    }
}
