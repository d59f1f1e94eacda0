package dev.postage.report.cost.waste;

import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.TimeEstimate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.objectweb.asm.tree.MethodNode;

/** The kinds of waste. The manual's table is generated from this one. */
public enum WasteRule {
    REBUILT_OBJECT(
            "rebuilt-object",
            "Your code builds something reusable for each message: a pattern, mapper, format, parser,"
                    + " factory, client, connection or thread pool. Or it looks up a provider.",
            WasteMatchers::rebuiltObjects),
    ROUTINE_EXCEPTION(
            "routine-exception",
            "Your code, or a method that it calls, throws an exception with a stack trace for at least"
                    + " one in ten messages that succeed.",
            WasteMatchers::exceptions),
    CALL_IN_LOOP(
            "call-in-loop",
            "A loop repeats one call that runs SQL, sends an HTTP request or waits for a peer, at least "
                    + WasteMatchers.MIN_REPEATS + " times per message. Pages, chunks and retries are left out.",
            WasteMatchers::callsInLoops),
    UNUSED_LOG_MESSAGE(
            "unused-log-message",
            "Your code computes a message or an argument for a logger that discards it.",
            WasteMatchers::unusedLogMessages),
    UNBUFFERED_IO(
            "unbuffered-io",
            "A method writes to a file or socket, or reads a file, at least " + WasteMatchers.MIN_REPEATS
                    + " times per message, with up to " + WasteMatchers.TINY_BYTES + " bytes at a time.",
            WasteMatchers::unbufferedIo);

    /** Waste must take 1 % of the instructions or of the estimated time. */
    private static final long MIN_SHARE = 100;

    /** Waste must also take this many instructions or nanoseconds per message. */
    static final long MIN_COST = 100;

    private final String id;
    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // a method reference has no state
    private final Function<WasteMatchers, Stream<Occurrence>> matcher;

    WasteRule(String id, String description, Function<WasteMatchers, Stream<Occurrence>> matcher) {
        this.id = id;
        this.description = description;
        this.matcher = matcher;
    }

    /**
     * Applies all rules to the program's own calls.
     *
     * @param tree the steady cost, counted with the agent's option {@code lines}
     * @param messages how many the tree covers; at least 1
     * @param code looks up the instructions of a method
     */
    public static List<Waste> findIn(CallTree tree, long messages, Function<MethodKey, List<MethodNode>> code) {
        WasteMatchers matchers = new WasteMatchers(OwnCall.in(tree), tree.total(), messages, code);
        return Stream.of(values()).flatMap(rule -> rule.find(matchers)).toList();
    }

    Stream<Occurrence> occurrences(WasteMatchers tree) {
        Map<List<Object>, Occurrence> sums = new LinkedHashMap<>();
        matcher.apply(this == UNUSED_LOG_MESSAGE ? tree : tree.withoutLogArguments())
                .forEach(each -> sums.merge(each.key(), each, Occurrence::plus));
        return sums.values().stream();
    }

    private Stream<Waste> find(WasteMatchers tree) {
        return occurrences(tree)
                // anything rarer is probably a cache miss or a real error
                .filter(each -> 10 * each.times() >= tree.messages())
                .filter(each -> matters(each, tree, Counts::instructions)
                        || matters(each, tree, counts -> counts.extra(TimeEstimate.LABEL)))
                .map(each -> each.asWaste(this, tree.messages(), "message"));
    }

    private static boolean matters(Occurrence waste, WasteMatchers tree, ToLongFunction<Counts> metric) {
        return metric.applyAsLong(waste.cost())
                >= Math.max(metric.applyAsLong(tree.total()) / MIN_SHARE, MIN_COST * tree.messages());
    }

    /** The name in JSON, which never changes. */
    public String id() {
        return id;
    }

    /** When the rule applies, as a sentence. */
    public String description() {
        return description;
    }
}
