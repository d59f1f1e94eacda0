package dev.postage.report.runs;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.LiveMemory.Size;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The memory that messages keep: what a larger run has alive after its last delivery, less what a smaller one has. Each type is
 * judged by itself, because the totals of two JVMs drift apart where most types do not.
 */
public final class RetainedMemory {
    /** Follows the name of an item whose growth slows down, as that of a bounded cache does. */
    public static final String LEVELS_OFF = " (levels off)";

    /** The tables of weak maps and thread-local variables, which stale entries enlarge too. */
    private static final List<String> WEAK_TABLES =
            List.of("java.util.WeakHashMap$Entry[]", "java.lang.ThreadLocal$ThreadLocalMap$Entry[]");

    private final Run smaller;
    private final LiveTypes before;
    private final LiveTypes after;
    private final Optional<LiveTypes> beyond;
    private final long messages;
    private final Growth stale;
    private final SortedMap<String, Long> values = new TreeMap<>();

    private RetainedMemory(Run smaller, Run larger, Optional<Run> further) {
        this.smaller = smaller;
        this.before = LiveTypes.of(smaller.live().orElseThrow());
        this.after = LiveTypes.of(larger.live().orElseThrow()).withoutStringsInternedSince(before);
        this.beyond =
                further.flatMap(Run::live).map(LiveTypes::of).map(types -> types.withoutStringsInternedSince(before));
        this.messages = larger.n() - smaller.n();
        this.stale = Growth.between(stale(smaller), stale(larger), messages, false);
        after.sizes().keySet().stream().filter(type -> !isEnlargedByStale(type)).forEach(this::add);
        direct(smaller).ifPresent(from -> direct(larger).ifPresent(to -> addDirect(from, to)));
    }

    /** The labels of the metrics that the runs have measured; empty unless both sides of the difference know their live memory. */
    public static List<String> labels(RunSet runs) {
        if (runs.lower().live().isEmpty() || runs.upper().live().isEmpty()) {
            return List.of();
        }
        return Stream.of(LiveMemory.OBJECTS, LiveMemory.BYTES, LiveMemory.DIRECT)
                .filter(label -> !runs.uncountedMetrics().containsKey(label))
                .toList();
    }

    /**
     * The retained metrics and their {@link Items} over {@link RunSet#messages()}, once for each JVM that made the largest run.
     * Empty if {@link #labels} is.
     */
    public static List<Counts> of(RunSet runs) {
        if (labels(runs).isEmpty()) {
            return List.of();
        }
        List<Run> smaller = withLiveMemory(runs.repeated(runs.lower()));
        List<Run> larger = withLiveMemory(runs.largest());
        return IntStream.range(0, larger.size())
                .mapToObj(i ->
                        new RetainedMemory(smaller.get(Math.min(i, smaller.size() - 1)), larger.get(i), runs.further()))
                .map(retained -> new Counts(0, 0, 0, retained.values))
                .toList();
    }

    private static Size stale(Run run) {
        return run.live().orElseThrow().types().stream()
                .filter(type -> type.name().equals(LiveMemory.STALE))
                .map(LiveMemory.Type::size)
                .findFirst()
                .orElse(LiveTypes.NONE);
    }

    private boolean isEnlargedByStale(String type) {
        return WEAK_TABLES.contains(type)
                && stale.addsObjects()
                && !growth(type).addsObjects()
                && !growth(type.replace("[]", "")).addsObjects();
    }

    private Growth growth(String type) {
        return after.growthSince(before, type, messages);
    }

    private static List<Run> withLiveMemory(List<Run> runs) {
        return runs.stream().filter(run -> run.live().isPresent()).toList();
    }

    private static Optional<Size> direct(Run run) {
        return run.live().flatMap(LiveMemory::direct);
    }

    private void add(String type) {
        Growth growth = growth(type);
        Size retained = growth.retained(LiveTypes.hasVariableSize(type));
        if (!retained.equals(LiveTypes.NONE)) {
            String item = levelsOff(type, growth) ? type + LEVELS_OFF : type;
            add(LiveMemory.OBJECTS, item, retained.objects());
            add(LiveMemory.BYTES, item, retained.bytes());
        }
    }

    private void add(String label, String item, long value) {
        values.merge(label, value, Math::addExact);
        values.put(Items.key(label, item), value);
    }

    private void addDirect(Size from, Size to) {
        Size retained = Growth.between(from, to, messages, false).retained(true);
        values.put(LiveMemory.DIRECT, retained.bytes());
    }

    /** Only judged by numbers of objects: an array that grows by doubling pauses without having a bound. */
    private boolean levelsOff(String type, Growth growth) {
        // a service's later rounds have more messages before them than their runs say
        if (!growth.addsObjects() || smaller.metadata().serviceRow().isPresent()) {
            return false;
        }
        if (beyond.isPresent()) {
            return beyond.get().of(type).objects() - after.of(type).objects() < growth.objects() / 2;
        }
        // a type that has exactly the same number of instances for each of the first messages had none before them
        long live = before.of(type).objects();
        long perMessage = live / smaller.n();
        long expected = perMessage * messages;
        return live % smaller.n() == 0
                && growth.objects() < expected - expected / 10
                && growth.objects() > expected / 4;
    }
}
