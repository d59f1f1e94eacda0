package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Assembles {@link RawCounts} from the blocks of a file, and checks their order. */
final class RawCountsBuilder {
    private Optional<SortedMap<String, String>> fingerprint = Optional.empty();
    private Optional<Long> deliveries = Optional.empty();
    private Optional<Coverage> coverage = Optional.empty();
    private Optional<List<MethodName>> methods = Optional.empty();
    private Optional<List<String>> types = Optional.empty();
    private final List<Snapshot> snapshots = new ArrayList<>();
    private final List<PathCounts> paths = new ArrayList<>();
    private Optional<List<String>> deliverers = Optional.empty();
    private Optional<List<PointCounts>> tests = Optional.empty();
    private Optional<List<CountedMetric>> metrics = Optional.empty();
    private Optional<LiveMemory> live = Optional.empty();
    private Optional<List<InstructionMix>> mixes = Optional.empty();
    private Optional<CodeCounts> code = Optional.empty();
    private Optional<ServiceCounts> service = Optional.empty();

    /** The type of the block to which extra counts would belong; {@code END} if there is none or it has them already. */
    private int extendable = CountsFormat.END;

    void block(int type, BlockInput payload) throws CountsFormatException {
        int start = payload.position();
        switch (type) {
            case CountsFormat.FINGERPRINT -> fingerprint = once(fingerprint, fingerprint(payload), start);
            case CountsFormat.DELIVERIES -> deliveries = once(deliveries, payload.number("deliveries"), start);
            case CountsFormat.COVERAGE -> coverage = once(coverage, coverage(payload), start);
            case CountsFormat.METHODS -> methods = once(methods, methods(payload), start);
            case CountsFormat.TYPES -> types = once(types, texts(payload, "types", "a type name"), start);
            case CountsFormat.SNAPSHOT -> snapshots.add(snapshot(payload, start));
            case CountsFormat.PATHS ->
                paths.add(new PathReader(
                                payload, present(methods, "methods", start).size())
                        .paths());
            case CountsFormat.DELIVERERS ->
                deliverers = once(deliverers, texts(payload, "threads", "a thread name"), start);
            case CountsFormat.TESTS -> tests = once(tests, tests(payload), start);
            case CountsFormat.HANDOVERS -> handovers(payload, start);
            case CountsFormat.SOURCE_NAMES -> sourceNames(payload, present(tests, "points", start));
            case CountsFormat.METRICS -> metrics = once(metrics, metrics(payload), start);
            case CountsFormat.EXTRA_COUNTS -> extraCounts(payload, start);
            case CountsFormat.TEST_ITEMS -> testItems(payload, start);
            case CountsFormat.ITEMS -> items(payload, start);
            case CountsFormat.LIVE_MEMORY -> live = once(live, LiveMemory.read(payload), start);
            case CountsFormat.MIXES -> mixes = once(mixes, mixes(payload, start), start);
            case CountsFormat.CODE ->
                code = once(
                        code,
                        CodeBlock.read(payload, present(tests, "points", start).size()),
                        start);
            case CountsFormat.RESOURCES ->
                code = Optional.of(present(code, "code", start).withResources(Optional.of(OwnResource.read(payload))));
            case CountsFormat.UNSTAMPED -> {
                List<OwnResource> listed = present(present(code, "code", start).resources(), "resources", start);
                code = Optional.of(code.get().withResources(Optional.of(OwnResource.readUnstamped(payload, listed))));
            }
            case CountsFormat.SERVICE -> service = once(service, service(payload), start);
            case CountsFormat.HANDED_OVER ->
                code = Optional.of(HandedOverBlock.read(
                        payload,
                        present(code, "code", start),
                        metrics.orElse(List.of()).size()));
            case CountsFormat.INCLUSIVE ->
                code = Optional.of(InclusiveBlock.read(payload, present(code, "code", start)));
            case CountsFormat.PRODUCTION ->
                code = Optional.of(ProductionBlock.read(
                        payload,
                        present(code, "code", start),
                        metrics.orElse(List.of()).size()));
            case CountsFormat.ONE_TIME ->
                code = Optional.of(OneTimeBlock.read(
                        payload,
                        present(code, "code", start),
                        present(metrics, "metrics", start).size()));
            default -> payload.slice(payload.remaining());
        }
        if (type == CountsFormat.SNAPSHOT || type == CountsFormat.PATHS || type == CountsFormat.TESTS) {
            extendable = type;
        }
        payload.expectEnd("a block of type " + type);
    }

    /** @param end offset of the end block, for the errors */
    RawCounts build(int end) throws CountsFormatException {
        if (snapshots.isEmpty() || snapshots.get(snapshots.size() - 1).mark().kind() != Mark.Kind.EXIT) {
            throw new CountsFormatException(end, "the last snapshot is not the one taken at exit");
        }
        return new RawCounts(
                present(fingerprint, "fingerprint", end),
                present(deliveries, "deliveries", end),
                present(coverage, "coverage", end),
                present(methods, "methods", end),
                present(types, "types", end),
                snapshots,
                paths,
                deliverers.orElse(List.of()),
                tests.orElse(List.of()),
                metrics.orElse(List.of()),
                live,
                mixes.orElse(List.of()),
                code,
                service);
    }

    private ServiceCounts service(BlockInput payload) throws CountsFormatException {
        // a later block of tests would no longer match
        tests = Optional.of(tests.orElse(List.of()));
        return ServiceBlock.read(
                payload, tests.get().size(), metrics.orElse(List.of()).size());
    }

    private Snapshot snapshot(BlockInput payload, int start) throws CountsFormatException {
        int methodCount = present(methods, "methods", start).size();
        int typeCount = present(types, "types", start).size();
        return new SnapshotReader(payload, methodCount, typeCount).snapshot();
    }

    private List<InstructionMix> mixes(BlockInput payload, int start) throws CountsFormatException {
        List<InstructionMix> all = new ArrayList<>();
        for (int left = present(methods, "methods", start).size(); left > 0; left--) {
            all.add(InstructionMix.read(payload));
        }
        return all;
    }

    private Snapshot removeLastSnapshot(int start) throws CountsFormatException {
        if (snapshots.isEmpty()) {
            throw new CountsFormatException(start, "missing snapshot block");
        }
        return snapshots.remove(snapshots.size() - 1);
    }

    private void items(BlockInput payload, int start) throws CountsFormatException {
        int metricCount = present(metrics, "metrics", start).size();
        snapshots.add(ItemCounts.addedTo(removeLastSnapshot(start), payload, metricCount));
    }

    private void testItems(BlockInput payload, int start) throws CountsFormatException {
        int metricCount = present(metrics, "metrics", start).size();
        tests = Optional.of(ItemCounts.addedTo(present(tests, "points", start), payload, metricCount));
    }

    private void handovers(BlockInput payload, int start) throws CountsFormatException {
        Snapshot last = removeLastSnapshot(start);
        Handovers handovers = new Handovers(payload.number("tasks"), payload.number("dispatches"));
        snapshots.add(new Snapshot(last.mark(), last.threads(), handovers));
    }

    private void extraCounts(BlockInput payload, int start) throws CountsFormatException {
        int columns = present(metrics, "metrics", start).size();
        switch (extendable) {
            case CountsFormat.SNAPSHOT -> {
                Snapshot last = snapshots.remove(snapshots.size() - 1);
                snapshots.add(
                        ExtraCounts.addedTo(last, ExtraCounts.read(payload, ExtraCounts.rowCount(last), columns)));
            }
            case CountsFormat.PATHS -> {
                PathCounts last = paths.remove(paths.size() - 1);
                paths.add(last.withExtra(ExtraCounts.read(payload, PathCounts.MARKS * last.size(), columns)));
            }
            case CountsFormat.TESTS -> {
                List<PointCounts> all = tests.orElseThrow();
                int rows = ExtraCounts.COSTS_PER_TEST * all.size();
                tests = Optional.of(ExtraCounts.addedTo(all, ExtraCounts.read(payload, rows, columns)));
            }
            default -> throw new CountsFormatException(start, "extra counts that belong to no block");
        }
        extendable = CountsFormat.END;
    }

    private static List<CountedMetric> metrics(BlockInput payload) throws CountsFormatException {
        List<CountedMetric> metrics = new ArrayList<>();
        for (int left = payload.count("metrics", 2); left > 0; left--) {
            metrics.add(new CountedMetric(payload.text("the label of a metric"), payload.text("a problem")));
        }
        return metrics;
    }

    private static <T> Optional<T> once(Optional<T> before, T value, int start) throws CountsFormatException {
        if (before.isPresent()) {
            throw new CountsFormatException(start, "duplicate block of a type that may occur only once");
        }
        return Optional.of(value);
    }

    private static <T> T present(Optional<T> value, String what, int offset) throws CountsFormatException {
        if (value.isEmpty()) {
            throw new CountsFormatException(offset, "missing " + what + " block");
        }
        return value.get();
    }

    private static SortedMap<String, String> fingerprint(BlockInput payload) throws CountsFormatException {
        int count = payload.count("fingerprint entries", 2);
        SortedMap<String, String> entries = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            int start = payload.position();
            String key = payload.text("a fingerprint key");
            if (!entries.isEmpty() && entries.lastKey().compareTo(key) >= 0) {
                throw new CountsFormatException(start, "fingerprint key out of order");
            }
            entries.put(key, payload.text("a fingerprint value"));
        }
        return entries;
    }

    private static Coverage coverage(BlockInput payload) throws CountsFormatException {
        return new Coverage(
                payload.number("classes counted"),
                payload.number("methods counted"),
                payload.number("hidden classes counted"),
                payload.number("hidden classes not counted"),
                uncounted(payload, "excluded classes"),
                uncounted(payload, "failed classes"));
    }

    private static List<Coverage.Uncounted> uncounted(BlockInput payload, String what) throws CountsFormatException {
        int count = payload.count(what, 2);
        List<Coverage.Uncounted> classes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            classes.add(new Coverage.Uncounted(payload.text("a class name"), payload.text("a reason")));
        }
        return classes;
    }

    private static List<MethodName> methods(BlockInput payload) throws CountsFormatException {
        int count = payload.count("methods", 3);
        List<MethodName> methods = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            String className = className(payload, methods);
            methods.add(new MethodName(className, payload.text("a method name"), payload.text("a descriptor")));
        }
        return methods;
    }

    private static String className(BlockInput payload, List<MethodName> before) throws CountsFormatException {
        int start = payload.position();
        long kind = payload.number("the class of a method");
        if (kind == 1) {
            return payload.text("a class name");
        }
        if (kind != 0 || before.isEmpty()) {
            throw new CountsFormatException(
                    start, "a method's class must be given by name, but has the marker " + kind);
        }
        return before.get(before.size() - 1).className();
    }

    private static List<PointCounts> tests(BlockInput payload) throws CountsFormatException {
        int count = payload.count("delivery points", 18);
        List<PointCounts> tests = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            String className = payload.text("the class of a delivery point");
            MethodName method = new MethodName(
                    payload.text("a class name"), payload.text("a method name"), payload.text("a descriptor"));
            tests.add(new PointCounts(
                    className,
                    method,
                    payload.number("the runs of a delivery point"),
                    payload.number("runs ended by an exception"),
                    cost(payload),
                    cost(payload),
                    cost(payload),
                    cost(payload)));
        }
        return tests;
    }

    private static void sourceNames(BlockInput payload, List<PointCounts> tests) throws CountsFormatException {
        for (int i = 0; i < tests.size(); i++) {
            tests.set(i, tests.get(i).named(payload.text("a source name")));
        }
    }

    private static PointCounts.Cost cost(BlockInput payload) throws CountsFormatException {
        return new PointCounts.Cost(payload.number("instructions"), payload.number("blocks"), payload.number("bytes"));
    }

    private static List<String> texts(BlockInput payload, String all, String each) throws CountsFormatException {
        int count = payload.count(all, 1);
        List<String> texts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            texts.add(payload.text(each));
        }
        return texts;
    }
}
