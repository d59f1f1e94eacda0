package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Any counts a file can hold, extreme numbers and odd strings included. */
final class CountsArbitraries {
    private CountsArbitraries() {}

    static Arbitrary<RawCounts> rawCounts() {
        Arbitrary<List<MethodName>> methods =
                Combinators.combine(text().list().ofMaxSize(4), text(), text()).as(CountsArbitraries::methodNames);
        Arbitrary<List<String>> types = text().list().ofMaxSize(6);

        Arbitrary<List<CountedMetric>> metrics = Combinators.combine(text(), text())
                .as(CountedMetric::new)
                .list()
                .ofMaxSize(3);
        return Combinators.combine(methods, types, metrics)
                .flatAs((methodNames, typeNames, counted) -> test(counted.size())
                        .list()
                        .ofMaxSize(3)
                        .flatMap(tests -> rawCounts(methodNames, typeNames, counted, tests)));
    }

    private static Arbitrary<RawCounts> rawCounts(
            List<MethodName> methods, List<String> types, List<CountedMetric> metrics, List<PointCounts> tests) {
        return Combinators.combine(
                        Arbitraries.maps(text(), text()).ofMaxSize(5),
                        Combinators.combine(amount(), text().list().ofMaxSize(3))
                                .as(Map::entry),
                        coverage(),
                        snapshots(thread(methods.size(), types.size(), metrics.size())),
                        paths(methods.size())
                                .flatMap(paths -> withExtra(paths, metrics.size()))
                                .list()
                                .ofMaxSize(2),
                        Combinators.combine(
                                        liveMemory().optional(0.5),
                                        service(tests.size(), metrics.size()).optional(0.5))
                                .as(Map::entry),
                        mix().list().ofSize(methods.size()).optional(0.5),
                        code(tests.size(), metrics.size()).optional(tests.isEmpty() ? 0 : 0.5))
                .as((fingerprint, delivered, coverage, snapshots, paths, live, mixes, code) -> new RawCounts(
                        new TreeMap<>(fingerprint),
                        delivered.getKey(),
                        coverage,
                        methods,
                        types,
                        snapshots,
                        paths,
                        delivered.getValue(),
                        tests,
                        metrics,
                        live.getKey(),
                        mixes.orElse(List.of()),
                        code,
                        live.getValue()));
    }

    private static Arbitrary<ServiceCounts> service(int testCount, int metrics) {
        Arbitrary<Boolean> flag = Arbitraries.of(false, true);
        Arbitrary<PointCounts.Cost> cost =
                Combinators.combine(cost(metrics), items(metrics)).as(PointCounts.Cost::with);
        Arbitrary<ServiceCounts.Row> row = Combinators.combine(
                        Arbitraries.of(ServiceCounts.Kind.class), flag, cost, cost)
                .as(ServiceCounts.Row::new);
        Arbitrary<ServiceCounts.Background> background =
                Combinators.combine(text(), cost).as(ServiceCounts.Background::new);
        return Combinators.combine(
                        amount(),
                        amount(),
                        flag,
                        amount(),
                        row.list().ofSize(testCount),
                        background.list().ofMaxSize(2))
                .as(ServiceCounts::new);
    }

    private static Arbitrary<LiveMemory> liveMemory() {
        Arbitrary<LiveMemory.Size> size =
                Combinators.combine(amount(), amount()).as(LiveMemory.Size::new);
        Arbitrary<LiveMemory.Type> type = Combinators.combine(text(), size).as(LiveMemory.Type::new);
        return Combinators.combine(type.list().ofMaxSize(3), size.optional(0.5)).as(LiveMemory::new);
    }

    private static Arbitrary<InstructionMix> mix() {
        Arbitrary<long[]> weights =
                Arbitraries.longs().between(0, 10).array(long[].class).ofSize(InstructionMix.Kind.values().length);
        return Combinators.combine(Arbitraries.of(InstructionMix.Shape.class), weights)
                .as((shape, each) -> InstructionMix.of(shape, each, 100));
    }

    private static Arbitrary<CodeCounts> code(int testCount, int metrics) {
        int units = 3;
        Arbitrary<CodeCounts.ClassFile> file = Combinators.combine(
                        Arbitraries.of(false, true), Arbitraries.bytes().array(byte[].class))
                .as(CodeCounts.ClassFile::new);
        Arbitrary<CodeCounts.Unit> unit = Arbitraries.oneOf(
                methodName().map(CodeCounts.Method::new),
                Combinators.combine(text(), amount()).as(CodeCounts.Library::new));
        Arbitrary<CodeCounts.Use> use = Combinators.combine(
                        Arbitraries.integers().between(0, units - 1), amount(), amount(), amount())
                .as(CodeCounts.Use::new);
        Arbitrary<CodeCounts.Point> plain = Combinators.combine(
                        cost(metrics),
                        cost(metrics),
                        use.list().ofMaxSize(3),
                        Arbitraries.integers().greaterOrEqual(0),
                        text())
                .as(CodeCounts.Point::new);
        Arbitrary<InclusiveCost> inclusive = Combinators.combine(
                        methodName(),
                        amount(),
                        amount(),
                        amount(),
                        Arbitraries.maps(text(), amount()).ofMaxSize(2))
                .as(InclusiveCost::new);
        Arbitrary<CodeCounts.Point> details =
                Combinators.combine(plain, inclusive.list().ofMaxSize(2)).as(CodeCounts.Point::with);
        Arbitrary<PointCounts.Cost> cost = cost(metrics);
        Arbitrary<CodeCounts.HandedOver> work = Combinators.combine(
                        cost, cost, cost, cost, details, Arbitraries.of(false, true))
                .as(CodeCounts.HandedOver::new);
        return Combinators.combine(
                        file.list().ofMaxSize(2),
                        unit.list().ofSize(units),
                        Combinators.combine(details, work.optional(0.5))
                                .as(CodeCounts.Point::with)
                                .list()
                                .ofSize(testCount))
                .as(CodeCounts::new)
                .flatMap(code -> Combinators.combine(
                                text(), Arbitraries.integers().between(OwnResource.UNREAD, OwnResource.MAX_DIGEST))
                        .as(OwnResource::new)
                        .list()
                        .ofMaxSize(3)
                        .optional()
                        .map(code::withResources))
                .flatMap(code -> production(testCount, details, metrics)
                        .optional()
                        .map(more -> new CodeCounts(
                                code.classFiles(), code.units(), code.points(), code.resources(), more)));
    }

    private static Arbitrary<ProductionCounts> production(
            int testCount, Arbitrary<CodeCounts.Point> details, int metrics) {
        Arbitrary<PointCounts.Cost> cost = cost(metrics);
        Arbitrary<ProductionCounts.Scaffolding> scaffolding = Combinators.combine(
                        cost, cost, cost, cost, details.map(CodeCounts.Point::uses))
                .as(ProductionCounts.Scaffolding::new);
        Arbitrary<PointCounts> counts = Combinators.combine(
                        text(),
                        methodName(),
                        Arbitraries.longs().between(1, 1_000),
                        Arbitraries.just(0L),
                        cost,
                        cost,
                        cost,
                        cost)
                .as(PointCounts::new);
        return Combinators.combine(
                        scaffolding.list().ofSize(testCount),
                        Combinators.combine(counts, details, scaffolding)
                                .as(ProductionCounts.SetUp::new)
                                .list()
                                .ofMaxSize(2),
                        details.map(CodeCounts.Point::inclusive))
                .as(ProductionCounts::new);
    }

    private static Arbitrary<PointCounts> test(int metrics) {
        Arbitrary<PointCounts.Cost> cost = cost(metrics);
        Arbitrary<PointCounts.Cost> itemised =
                Combinators.combine(cost, items(metrics)).as(PointCounts.Cost::with);
        Arbitrary<PointCounts> test = Combinators.combine(
                        text(), methodName(), amount(), amount(), itemised, itemised, cost, cost)
                .as(PointCounts::new);
        return Arbitraries.oneOf(test, Combinators.combine(test, text()).as(PointCounts::named));
    }

    private static Arbitrary<MethodName> methodName() {
        return Combinators.combine(text(), text(), text()).as(MethodName::new);
    }

    private static Arbitrary<PointCounts.Cost> cost(int metrics) {
        return Combinators.combine(amount(), amount(), amount(), extra(metrics)).as(PointCounts.Cost::new);
    }

    private static Arbitrary<List<MetricCount>> extra(int metrics) {
        return amount().array(long[].class).ofSize(metrics).map(values -> MetricCount.nonZero(values, 0));
    }

    private static Arbitrary<List<ItemCount>> items(int metrics) {
        return metrics == 0
                ? Arbitraries.just(List.of())
                : Combinators.combine(Arbitraries.integers().between(0, metrics - 1), text(), amount())
                        .as(ItemCount::new)
                        .list()
                        .ofMaxSize(2);
    }

    private static Arbitrary<PathCounts> withExtra(PathCounts paths, int metrics) {
        return Combinators.combine(indexes(PathCounts.MARKS * paths.size()), extra(metrics))
                .as((rows, extra) -> extra.isEmpty()
                        ? paths
                        : paths.withExtra(rows.stream().collect(Collectors.toMap(row -> row, row -> extra))));
    }

    private static Arbitrary<PathCounts> paths(int methods) {
        return Arbitraries.integers()
                .between(0, 5)
                .flatMap(size -> Combinators.combine(
                                text(),
                                Arbitraries.integers().between(0, 1_000).list().ofSize(size),
                                Arbitraries.integers()
                                        .between(-1, methods - 1)
                                        .list()
                                        .ofSize(size),
                                amount().list().ofSize(PathCounts.NUMBERS * size))
                        .as((thread, callers, last, numbers) -> new PathCounts(
                                thread,
                                IntStream.range(0, size)
                                        .map(i -> callers.get(i) % (i + 1) - 1)
                                        .toArray(),
                                last.stream().mapToInt(Integer::intValue).toArray(),
                                numbers.stream().mapToLong(Long::longValue).toArray(),
                                Map.of())));
    }

    private static List<MethodName> methodNames(List<String> classNames, String name, String descriptor) {
        List<MethodName> methods = new ArrayList<>();
        for (String className : classNames) {
            methods.add(new MethodName(className, name, descriptor));
            methods.add(new MethodName(className, descriptor, name));
        }
        return methods;
    }

    private static Arbitrary<Coverage> coverage() {
        Arbitrary<List<Coverage.Uncounted>> uncounted = Combinators.combine(text(), text())
                .as(Coverage.Uncounted::new)
                .list()
                .ofMaxSize(3);
        return Combinators.combine(amount(), amount(), amount(), amount(), uncounted, uncounted)
                .as(Coverage::new);
    }

    private static Arbitrary<List<Snapshot>> snapshots(Arbitrary<ThreadCounts> thread) {
        Arbitrary<Mark> mark =
                Combinators.combine(Arbitraries.of(Mark.Kind.class), amount()).as(Mark::new);
        Arbitrary<Handovers> handovers = Arbitraries.oneOf(
                Arbitraries.just(Handovers.NONE),
                Combinators.combine(amount(), amount()).as(Handovers::new));
        Arbitrary<List<ThreadCounts>> threads = thread.list().ofMaxSize(3);
        Arbitrary<Snapshot> snapshot =
                Combinators.combine(mark, threads, handovers).as(Snapshot::new);
        return Combinators.combine(snapshot.list().ofMaxSize(4), threads).as((earlier, atExit) -> {
            List<Snapshot> all = new ArrayList<>(earlier);
            all.add(new Snapshot(new Mark(Mark.Kind.EXIT, 0), atExit));
            return all;
        });
    }

    private static Arbitrary<ThreadCounts> thread(int methods, int types, int metrics) {
        Arbitrary<List<MethodCounts>> perMethod = indexes(methods)
                .flatMap(indexes -> cost(metrics).list().ofSize(indexes.size()).map(costs -> {
                    List<MethodCounts> counts = new ArrayList<>();
                    for (int i = 0; i < indexes.size(); i++) {
                        PointCounts.Cost cost = costs.get(i);
                        counts.add(new MethodCounts(
                                indexes.get(i), cost.instructions(), cost.blocks(), cost.bytes(), cost.extra()));
                    }
                    return counts;
                }));
        Arbitrary<List<TypeCounts>> perType = indexes(types)
                .flatMap(indexes -> amount().list().ofSize(2 * indexes.size()).map(numbers -> {
                    List<TypeCounts> counts = new ArrayList<>();
                    for (int i = 0; i < indexes.size(); i++) {
                        counts.add(new TypeCounts(indexes.get(i), numbers.get(2 * i), numbers.get(2 * i + 1)));
                    }
                    return counts;
                }));
        return Combinators.combine(text(), amount(), amount(), amount(), vmBytes(), perMethod, perType, items(metrics))
                .as(ThreadCounts::new);
    }

    private static Arbitrary<List<Integer>> indexes(int size) {
        if (size == 0) {
            return Arbitraries.just(List.of());
        }
        return Arbitraries.integers()
                .between(0, size - 1)
                .set()
                .map(indexes -> indexes.stream().sorted().toList());
    }

    private static Arbitrary<Long> amount() {
        return Arbitraries.oneOf(
                Arbitraries.longs().greaterOrEqual(0), Arbitraries.of(0L, 1L, 127L, 128L, Long.MAX_VALUE));
    }

    private static Arbitrary<Long> vmBytes() {
        return Arbitraries.oneOf(
                Arbitraries.longs(), Arbitraries.of(ThreadCounts.VM_BYTES_UNKNOWN, -1L, 0L, Long.MAX_VALUE));
    }

    /** Lone surrogates and the character 0 included. */
    private static Arbitrary<String> text() {
        return Arbitraries.oneOf(
                Arbitraries.strings().all().ofMaxLength(12),
                Arbitraries.of("", "\0", "\u007F", "\u0080", "\u07FF", "\u0800", "\uD800", "\uDC00x", "\uFFFF"));
    }
}
