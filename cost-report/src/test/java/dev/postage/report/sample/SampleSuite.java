package dev.postage.report.sample;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.ItemCount;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.OwnResource;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.ProductionCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.read.SuiteReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Builds the counts of one test JVM around compiled sources. Code is named like {@code Shop.sell}, which takes no
 * arguments, or like {@code json-1.jar}. All costs are instructions.
 */
public final class SampleSuite {
    private static final Cost NONE = new Cost(0, 0, 0);
    private static final Map<String, List<byte[]>> COMPILED = new ConcurrentHashMap<>();

    private final Map<String, String> sources = new TreeMap<>();
    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final Map<String, Map<String, Long>> threads = new LinkedHashMap<>();
    private final Map<String, InclusiveCost> background = new LinkedHashMap<>();
    private final List<OwnResource> resources = new ArrayList<>();
    private final Map<String, ItemCount> statements = new HashMap<>();
    private final List<Coverage.Uncounted> uncounted = new ArrayList<>();
    private List<String> testTools = List.of();
    private String processor = "amd64";
    private boolean separatesScaffolding = true;
    private boolean totalsMethods = true;

    private record Row(String name, long runs, long each, boolean waits, List<String> code) {
        boolean isEndpoint() {
            return name.startsWith("/");
        }
    }

    /** Adds or replaces a file, which must compile alone. It is test code if its name ends with {@code Test}. */
    public SampleSuite source(String name, String text) {
        sources.put(name, text);
        return this;
    }

    /** Adds an allocation to the method with this name. */
    public SampleSuite edit(String method) {
        sources.replaceAll((name, text) -> text.replace(method + "() {", method + "() { new Object();"));
        return this;
    }

    /**
     * Adds or replaces a test, or an endpoint if the name begins with a slash.
     *
     * @param each what each piece of its code costs in each run
     */
    public SampleSuite row(String name, long runs, long each, String... code) {
        rows.put(name, new Row(name, runs, each, /* waits= */ false, List.of(code)));
        return this;
    }

    /** Adds a test that only waits. */
    public SampleSuite waitingTest(String name) {
        rows.put(name, new Row(name, 1, 10, /* waits= */ true, List.of(name)));
        return this;
    }

    /** Has the first run of a row execute an SQL statement so often. */
    public SampleSuite statement(String row, String sql, long times) {
        statements.put(row, new ItemCount(1, sql, times));
        return this;
    }

    /** Sets what a method costs on the main thread outside the rows. */
    public SampleSuite startup(String method, long instructions) {
        threads.computeIfAbsent("main", any -> new LinkedHashMap<>()).put(method, instructions);
        return this;
    }

    /** Sets what a method costs on a thread that works for no row, and what the mocks that it calls add. */
    public SampleSuite background(String method, long calls, long instructions, long inMocks) {
        threads.computeIfAbsent("consumer", any -> new LinkedHashMap<>()).put(method, instructions + inMocks);
        background.put(
                method,
                new InclusiveCost(nameOf(method), calls, instructions, 0, Map.of(InclusiveCost.SCAFFOLDING, inMocks)));
        return this;
    }

    /** Sets the jar that only the test code calls. */
    public SampleSuite testTool(String jar) {
        testTools = List.of(jar);
        return this;
    }

    public SampleSuite resource(String name, int digest) {
        resources.add(new OwnResource(name, digest));
        return this;
    }

    public SampleSuite uncounted(String code, String reason) {
        uncounted.add(new Coverage.Uncounted(code, reason));
        return this;
    }

    public SampleSuite onArm() {
        processor = "aarch64";
        return this;
    }

    /** Has the agent count test code and mocks together with the main code. */
    public SampleSuite withScaffolding() {
        separatesScaffolding = false;
        return this;
    }

    /** Leaves out what methods cost with their callees, as the agent does for a job or request inside a test. */
    public SampleSuite withoutTotalsOfMethods() {
        totalsMethods = false;
        return this;
    }

    /** Writes the counts file into a new subfolder, and reads it. */
    public SuiteCost read(Path scratch) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "suite");
        List<MethodName> methods = new ArrayList<>();
        List<ThreadCounts> totals = totals(methods);
        CountsWriter.write(
                new RawCounts(
                        new TreeMap<>(Map.of(
                                "java.runtime.version", "17.0.15+6", "unit", "instructions", "os.arch", processor)),
                        0,
                        new Coverage(1, 1, 0, 0, List.of(), uncounted),
                        methods,
                        List.of(),
                        List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), totals)),
                        List.of(),
                        List.of(),
                        rows.values().stream().map(this::test).toList(),
                        List.of(new CountedMetric("waits", ""), new CountedMetric("sql.statements", "")),
                        Optional.empty(),
                        List.of(),
                        Optional.of(code(folder)),
                        service()),
                folder.resolve("1.counts"));
        return SuiteReader.read(folder, List.of("1.counts"));
    }

    /** @param methods receives the methods of the counts file */
    private List<ThreadCounts> totals(List<MethodName> methods) {
        Map<String, Map<String, Long>> all = new LinkedHashMap<>(threads);
        Map<String, Long> main = new HashMap<>(threads.getOrDefault("main", Map.of()));
        rows.values().stream()
                .filter(row -> !HandlerRow.is(row.name))
                .forEach(row -> row.code.forEach(code -> main.merge(code, row.runs * row.each, Long::sum)));
        all.put("main", main);
        List<ThreadCounts> totals = new ArrayList<>();
        all.forEach((thread, work) -> {
            List<MethodCounts> costs = new ArrayList<>();
            work.forEach((code, cost) -> costs.add(new MethodCounts(indexIn(methods, nameOf(code)), cost, 0, 0)));
            costs.sort(Comparator.comparingInt(MethodCounts::method));
            long sum = costs.stream().mapToLong(MethodCounts::instructions).sum();
            totals.add(new ThreadCounts(thread, sum, 0, 0, 0, costs, List.of()));
        });
        return totals;
    }

    private PointCounts test(Row row) {
        MethodName name = row.isEndpoint() ? new MethodName("", row.name, "") : nameOf(row.name);
        long each = row.each * row.code.size();
        List<ItemCount> sql = Stream.ofNullable(statements.get(row.name)).toList();
        long[] metrics = {
            row.waits ? 1 : 0, sql.stream().mapToLong(ItemCount::value).sum()
        };
        Cost first = new Cost(each, 0, 0, MetricCount.nonZero(metrics, 0), sql);
        Cost laterRun = row.runs > 1 ? new Cost(each, 0, 0) : NONE;
        Cost later = new Cost((row.runs - 1) * each, 0, 0);
        return new PointCounts(name.className(), name, row.runs, 0, first, later, laterRun, laterRun);
    }

    private CodeCounts code(Path folder) throws IOException {
        List<CodeCounts.Unit> units = new ArrayList<>();
        List<CodeCounts.Use> tools = uses(testTools, 1, units);
        List<CodeCounts.Point> details = new ArrayList<>();
        for (Row row : rows.values()) {
            List<CodeCounts.Use> uses = Stream.concat(
                            uses(row.code, row.runs * row.each, units).stream(), tools.stream())
                    .toList();
            List<InclusiveCost> inclusive = row.code.stream()
                    .filter(code -> totalsMethods && !code.endsWith(".jar") && !code.equals(row.name))
                    .map(code -> new InclusiveCost(nameOf(code), row.runs, row.runs * row.each, 0, Map.of()))
                    .toList();
            details.add(new CodeCounts.Point(NONE, NONE, uses, 0, "").with(inclusive));
        }
        ProductionCounts production = new ProductionCounts(
                rows.values().stream()
                        .map(this::test)
                        .map(row -> new ProductionCounts.Scaffolding(NONE, NONE, row.lowest(), row.highest(), tools))
                        .toList(),
                List.of(),
                List.copyOf(background.values()));
        return new CodeCounts(
                classFiles(folder),
                units,
                details,
                Optional.of(resources),
                Optional.of(production).filter(any -> separatesScaffolding));
    }

    private static List<CodeCounts.Use> uses(List<String> code, long instructions, List<CodeCounts.Unit> units) {
        return code.stream()
                .<CodeCounts.Unit>map(name -> name.endsWith(".jar")
                        ? new CodeCounts.Library(name, name.hashCode() >>> 1)
                        : new CodeCounts.Method(nameOf(name)))
                .map(unit -> new CodeCounts.Use(indexIn(units, unit), instructions, 0, 0))
                .toList();
    }

    private List<CodeCounts.ClassFile> classFiles(Path folder) throws IOException {
        List<CodeCounts.ClassFile> files = new ArrayList<>();
        for (Map.Entry<String, String> source : sources.entrySet()) {
            String key = source.toString();
            if (!COMPILED.containsKey(key)) {
                COMPILED.put(key, Sources.classFiles(folder, source.getKey(), source.getValue()));
            }
            boolean ofTests = source.getKey().endsWith("Test");
            COMPILED.get(key).forEach(bytes -> files.add(new CodeCounts.ClassFile(ofTests, bytes)));
        }
        return files;
    }

    private Optional<ServiceCounts> service() {
        List<ServiceCounts.Row> kinds = rows.values().stream()
                .map(row -> new ServiceCounts.Row(
                        row.isEndpoint() ? ServiceCounts.Kind.ENDPOINT : ServiceCounts.Kind.TEST,
                        HandlerRow.is(row.name),
                        NONE,
                        NONE))
                .toList();
        return Optional.of(new ServiceCounts(0, 1_000, false, 0, kinds, List.of()))
                .filter(any -> rows.values().stream().anyMatch(Row::isEndpoint));
    }

    private static <T> int indexIn(List<T> known, T element) {
        if (!known.contains(element)) {
            known.add(element);
        }
        return known.indexOf(element);
    }

    private static MethodName nameOf(String method) {
        int dot = method.lastIndexOf('.');
        return new MethodName(method.substring(0, dot), method.substring(dot + 1), "()V");
    }
}
