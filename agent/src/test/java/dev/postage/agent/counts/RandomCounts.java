package dev.postage.agent.counts;

import dev.postage.agent.RandomInput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Generates any counts that a file can hold, including extreme numbers and odd strings. */
final class RandomCounts {
    private static final int UNITS = 3;

    private final RandomInput input;

    // the other parts of the file refer to these by their indexes
    private final List<MethodName> methods;
    private final List<String> types;
    private final List<CountedMetric> metrics;
    private final List<PointCounts> tests;

    RandomCounts(RandomInput input) {
        this.input = input;
        methods = methodNames();
        types = input.list(0, 6, this::text);
        metrics = input.list(0, 3, () -> new CountedMetric(text(), text()));
        tests = input.list(0, 3, this::test);
    }

    RawCounts rawCounts() {
        return new RawCounts(
                new TreeMap<>(input.map(5, this::text, this::text)),
                amount(),
                new Coverage(amount(), amount(), amount(), amount(), uncounted(), uncounted()),
                methods,
                types,
                snapshots(),
                input.list(0, 2, () -> withExtra(paths())),
                input.list(0, 3, this::text),
                tests,
                metrics,
                input.optional(this::liveMemory),
                input.nextBoolean() ? exactly(methods.size(), this::mix) : List.of(),
                tests.isEmpty() ? Optional.empty() : input.optional(this::code),
                input.optional(this::service));
    }

    private List<MethodName> methodNames() {
        String name = text();
        String descriptor = text();
        List<MethodName> names = new ArrayList<>();
        for (String className : input.list(0, 4, this::text)) {
            names.add(new MethodName(className, name, descriptor));
            names.add(new MethodName(className, descriptor, name));
        }
        return names;
    }

    private PointCounts test() {
        PointCounts test = new PointCounts(
                text(), methodName(), amount(), amount(), itemisedCost(), itemisedCost(), cost(), cost());
        return input.nextBoolean() ? test : test.named(text());
    }

    private List<Coverage.Uncounted> uncounted() {
        return input.list(0, 3, () -> new Coverage.Uncounted(text(), text()));
    }

    private List<Snapshot> snapshots() {
        List<Snapshot> all = input.list(0, 4, this::snapshot);
        all.add(new Snapshot(new Mark(Mark.Kind.EXIT, 0), input.list(0, 3, this::thread)));
        return all;
    }

    private Snapshot snapshot() {
        return new Snapshot(
                new Mark(input.oneOf(List.of(Mark.Kind.values())), amount()),
                input.list(0, 3, this::thread),
                input.nextBoolean() ? Handovers.NONE : new Handovers(amount(), amount()));
    }

    private ThreadCounts thread() {
        List<MethodCounts> byMethod = indexes(methods.size()).stream()
                .map(method -> new MethodCounts(method, amount(), amount(), amount(), extra()))
                .toList();
        List<TypeCounts> byType = indexes(types.size()).stream()
                .map(type -> new TypeCounts(type, amount(), amount()))
                .toList();
        return new ThreadCounts(text(), amount(), amount(), amount(), vmBytes(), byMethod, byType, items());
    }

    private PathCounts paths() {
        int size = input.intBetween(0, 5);
        return new PathCounts(
                text(),
                IntStream.range(0, size)
                        .map(path -> input.intBetween(-1, path - 1))
                        .toArray(),
                IntStream.range(0, size)
                        .map(path -> input.intBetween(-1, methods.size() - 1))
                        .toArray(),
                amounts(PathCounts.NUMBERS * size),
                Map.of());
    }

    private PathCounts withExtra(PathCounts paths) {
        Map<Integer, List<MetricCount>> byRow = new HashMap<>();
        for (int row : indexes(PathCounts.MARKS * paths.size())) {
            byRow.put(row, extra());
        }
        byRow.values().removeIf(List::isEmpty);
        return paths.withExtra(byRow);
    }

    private LiveMemory liveMemory() {
        Supplier<LiveMemory.Size> size = () -> new LiveMemory.Size(amount(), amount());
        return new LiveMemory(input.list(0, 3, () -> new LiveMemory.Type(text(), size.get())), input.optional(size));
    }

    private InstructionMix mix() {
        long[] weights = LongStream.generate(() -> input.longBetween(0, 10))
                .limit(InstructionMix.Kind.values().length)
                .toArray();
        return InstructionMix.of(input.oneOf(List.of(InstructionMix.Shape.values())), weights, 100);
    }

    private CodeCounts code() {
        return new CodeCounts(
                input.list(0, 2, () -> new CodeCounts.ClassFile(input.nextBoolean(), input.bytes())),
                exactly(UNITS, this::unit),
                exactly(tests.size(), () -> details().with(input.optional(this::handedOver))),
                input.optional(() -> input.list(0, 3, this::resource)),
                input.optional(this::production));
    }

    private CodeCounts.Unit unit() {
        return input.nextBoolean() ? new CodeCounts.Method(methodName()) : new CodeCounts.Library(text(), amount());
    }

    private CodeCounts.Point details() {
        return new CodeCounts.Point(cost(), cost(), uses(), input.intBetween(0, Integer.MAX_VALUE), text())
                .with(inclusiveCosts());
    }

    private List<CodeCounts.Use> uses() {
        return input.list(0, 3, () -> new CodeCounts.Use(input.index(UNITS), amount(), amount(), amount()));
    }

    private List<InclusiveCost> inclusiveCosts() {
        return input.list(
                0,
                2,
                () -> new InclusiveCost(
                        methodName(), amount(), amount(), amount(), input.map(2, this::text, this::amount)));
    }

    private CodeCounts.HandedOver handedOver() {
        return new CodeCounts.HandedOver(cost(), cost(), cost(), cost(), details(), input.nextBoolean());
    }

    private OwnResource resource() {
        return new OwnResource(text(), input.intBetween(OwnResource.UNREAD, OwnResource.MAX_DIGEST));
    }

    private ProductionCounts production() {
        return new ProductionCounts(
                exactly(tests.size(), this::scaffolding), input.list(0, 2, this::setUp), inclusiveCosts());
    }

    private ProductionCounts.SetUp setUp() {
        PointCounts counts =
                new PointCounts(text(), methodName(), input.longBetween(1, 1_000), 0, cost(), cost(), cost(), cost());
        return new ProductionCounts.SetUp(counts, details(), scaffolding());
    }

    private ProductionCounts.Scaffolding scaffolding() {
        return new ProductionCounts.Scaffolding(cost(), cost(), cost(), cost(), uses());
    }

    private ServiceCounts service() {
        return new ServiceCounts(
                amount(),
                amount(),
                input.nextBoolean(),
                amount(),
                exactly(tests.size(), this::serviceRow),
                input.list(0, 2, () -> new ServiceCounts.Background(text(), itemisedCost())));
    }

    private ServiceCounts.Row serviceRow() {
        return new ServiceCounts.Row(
                input.oneOf(List.of(ServiceCounts.Kind.values())), input.nextBoolean(), itemisedCost(), itemisedCost());
    }

    private PointCounts.Cost itemisedCost() {
        return cost().with(items());
    }

    private PointCounts.Cost cost() {
        return new PointCounts.Cost(amount(), amount(), amount(), extra());
    }

    private List<MetricCount> extra() {
        return MetricCount.nonZero(amounts(metrics.size()), 0);
    }

    private List<ItemCount> items() {
        if (metrics.isEmpty()) {
            return List.of();
        }
        return input.list(0, 2, () -> new ItemCount(input.index(metrics.size()), text(), amount()));
    }

    private MethodName methodName() {
        return new MethodName(text(), text(), text());
    }

    /** Some of the indexes below the size, in ascending order. */
    private List<Integer> indexes(int size) {
        int percent = input.intBetween(0, 100);
        return IntStream.range(0, size)
                .filter(index -> input.index(100) < percent)
                .boxed()
                .toList();
    }

    private <T> List<T> exactly(int size, Supplier<T> element) {
        return input.list(size, size, element);
    }

    private long[] amounts(int size) {
        return LongStream.generate(this::amount).limit(size).toArray();
    }

    private long amount() {
        return input.nextBoolean()
                ? input.longBetween(0, Long.MAX_VALUE)
                : input.oneOf(List.of(0L, 1L, 127L, 128L, Long.MAX_VALUE));
    }

    private long vmBytes() {
        return input.nextBoolean()
                ? input.longBetween(Long.MIN_VALUE, Long.MAX_VALUE)
                : input.oneOf(List.of(ThreadCounts.VM_BYTES_UNKNOWN, -1L, 0L, Long.MAX_VALUE));
    }

    private String text() {
        return input.nextBoolean()
                ? input.text(0, 12)
                : input.oneOf(List.of("", "\0", "\u007F", "\u0080", "\u07FF", "\u0800", "\uD800", "\uDC00x", "\uFFFF"));
    }
}
