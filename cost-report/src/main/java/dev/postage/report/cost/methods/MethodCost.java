package dev.postage.report.cost.methods;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a method cost in all its calls, with its callees and lambdas. Recursion counts once.
 *
 * @param total has the {@link #ENTRIES} and the events of an {@link InclusiveCost} as extra metrics
 * @param sites the same for each call that it makes; empty on the earlier side of a comparison
 */
public record MethodCost(Counts total, Map<SourceSite, Counts> sites) {
    public static final MethodCost NONE = new MethodCost(Counts.ZERO, Map.of());

    /** The label of {@link InclusiveCost#entries}. */
    public static final String ENTRIES = InclusiveCost.ENTRIES;

    /** The label of the estimated instructions in the project's own callee, which a call's cost by line leaves out. */
    public static final String IN_CALLEE = "callee.instructions";

    /** The label of the instructions in the method that a saving is in, with its callees. */
    public static final String IN_METHOD = "method.instructions";

    /** The labels of the operations that verdicts look at. */
    public static final List<String> OPERATIONS = List.of("sql.statements", "http.calls");

    /** The labels of the {@link #OPERATIONS} and of the other events that verdicts look at. */
    public static final List<String> JUDGED_EVENTS = Stream.concat(
                    OPERATIONS.stream(), Stream.of(InclusiveCost.INCIDENTAL, InclusiveCost.TURNS))
            .toList();

    /** The label of the frames in the stack traces of the exceptions that it created. */
    public static final String STACK_FRAMES = "exceptions.frames";

    /** The events that a saved baseline lacks. */
    public static final List<String> BETWEEN_COMMITS = List.of(
            InclusiveCost.DEFERRED,
            InclusiveCost.LOCKS,
            InclusiveCost.SHARED_LOCKS,
            InclusiveCost.THROWN,
            STACK_FRAMES);

    /** A header and one field, on a 64-bit JVM. */
    public static final long SMALLEST_OBJECT_BYTES = 16;

    /** A cost without its calls by line. */
    public MethodCost(Counts total) {
        this(total, Map.of());
    }

    /** Adds up the records of each wanted method, by its stable key. */
    public static Map<MethodKey, MethodCost> byMethod(Stream<InclusiveCost> records, Predicate<MethodKey> wanted) {
        Map<MethodKey, MethodCost> costs = new HashMap<>();
        records.forEach(raw -> {
            MethodKey method = keyOf(raw);
            if (wanted.test(method)) {
                costs.merge(method, of(raw), MethodCost::plus);
            }
        });
        return costs;
    }

    /** Converts what the agent recorded for a method, or for one call in it. */
    public static MethodCost of(InclusiveCost raw) {
        Counts counts = countsOf(raw);
        return SourceSite.in(raw.method().descriptor())
                .map(site -> new MethodCost(Counts.ZERO, Map.of(site, counts)))
                .orElseGet(() -> new MethodCost(counts));
    }

    /** A site as the analyses of class files name it. */
    public static SourceSite lineAndCallee(SourceSite site) {
        return new SourceSite("", site.line(), "", site.callee());
    }

    /** Counts that have nothing but this event. */
    public static Counts event(String label, long count) {
        return new Counts(0, 0, 0, new TreeMap<>(Map.of(label, count)));
    }

    /**
     * The same cost with each turn of a loop that waits or polls for input as a call, if there were more of those.
     *
     * @param earlier its cost at the base. A method that had no such loop there keeps its calls
     */
    public MethodCost byTurns(MethodCost earlier) {
        long turns = earlier.total.extra(InclusiveCost.TURNS) > 0 ? total.extra(InclusiveCost.TURNS) : 0;
        return withCalls(Math.max(total.extra(ENTRIES), turns));
    }

    /** The same total, spread over this many calls. */
    public MethodCost withCalls(long calls) {
        Counts work = total.filter(label -> !label.equals(ENTRIES) && !label.equals(InclusiveCost.DEFERRED));
        return new MethodCost(work.plus(event(ENTRIES, calls)), sites);
    }

    /** The numbers of such a record. */
    public static Counts countsOf(InclusiveCost raw) {
        SortedMap<String, Long> extra = new TreeMap<>(raw.events());
        extra.put(ENTRIES, raw.entries());
        return new Counts(raw.instructions(), raw.blocks(), 0, extra);
    }

    /**
     * The numbers that verdicts rest on: its {@link #ENTRIES}, the standard metrics and {@link #JUDGED_EVENTS}. The
     * bytes are an estimate, which takes each object to be as small as possible and adds the arrays.
     */
    public Counts basis() {
        long bytes = SMALLEST_OBJECT_BYTES * total.blocks() + total.extra(InclusiveCost.ARRAY_BYTES);
        return total.filter(label -> label.equals(ENTRIES) || JUDGED_EVENTS.contains(label))
                .plus(new Counts(0, 0, bytes));
    }

    /** Its {@link #basis}, with the further events that only a comparison of two commits has on both sides. */
    public Counts betweenCommits() {
        return basis().plus(events(BETWEEN_COMMITS));
    }

    /** Its total with nothing but these events. */
    public Counts events(List<String> labels) {
        return new Counts(0, 0, 0, total.filter(labels::contains).extra());
    }

    /** Adds up the records of one method or call. A large suite has millions, so they are not converted one by one. */
    public static MethodCost sum(List<InclusiveCost> records) {
        Map<String, Long> events = new HashMap<>();
        BiConsumer<String, Long> add = (event, count) -> events.merge(event, count, Long::sum);
        long entries = 0;
        long instructions = 0;
        long blocks = 0;
        for (InclusiveCost raw : records) {
            entries += raw.entries();
            instructions += raw.instructions();
            blocks += raw.blocks();
            raw.events().forEach(add);
        }
        return of(new InclusiveCost(records.getFirst().method(), entries, instructions, blocks, events));
    }

    /** The stable key of the method that such a record belongs to. */
    public static MethodKey keyOf(InclusiveCost raw) {
        String descriptor = raw.method().descriptor();
        return SourceNames.stable(new MethodKey(
                raw.method().className(),
                raw.method().name(),
                SourceSite.in(descriptor).isPresent() ? SourceSite.removeFrom(descriptor) : descriptor));
    }

    /** How often it was called. If only its lambdas ran, as those of a method that registers routes do, they count instead. */
    public long calls() {
        long direct = total.extra(ENTRIES) - total.extra(InclusiveCost.DEFERRED);
        return direct > 0 ? direct : total.extra(ENTRIES);
    }

    /** The instructions that it spends in direct calls of methods with this one's name. The class may be any outside the JDK. */
    public long spentIn(MethodKey callee) {
        String name = calledAs(callee);
        return sites.keySet().stream()
                .filter(site -> site.callee().endsWith(name) && !site.callee().startsWith("java."))
                .mapToLong(site -> sites.get(site).instructions())
                .sum();
    }

    /** What the calls of a method are known by, as in {@link #spentIn}: its name, and for a constructor also its class. */
    public static String calledAs(MethodKey callee) {
        return callee.name().equals("<init>")
                ? callee.qualifiedName()
                : "#" + SourceNames.withoutAspectJSuffix(callee.name());
    }

    /** The names of the methods that this one calls, in the form of {@link #calledAs}. */
    public Stream<String> callees() {
        return sites.keySet().stream()
                .map(SourceSite::callee)
                .map(name -> name.endsWith("<init>") ? name : name.substring(Math.max(0, name.lastIndexOf('#'))))
                .distinct();
    }

    public MethodCost plus(MethodCost other) {
        Map<SourceSite, Counts> all = new LinkedHashMap<>(sites);
        other.sites.forEach((site, counts) -> all.merge(site, counts, Counts::plus));
        return new MethodCost(total.plus(other.total), all);
    }
}
