package dev.postage.report.cost.waste;

import dev.postage.report.cost.code.loops.ItemCall;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.runs.Counts;
import java.util.Optional;
import java.util.stream.Stream;

/** Words a call for each item as advice. */
public final class ItemWaste {
    /** The name in JSON of a read for each item. */
    public static final String READ = "read-for-each-item";

    /** That of a write for each item. */
    public static final String WRITE = "write-for-each-item";

    private ItemWaste() {}

    /** The loop is its line, and the line that reads or writes its payer. */
    public static Waste of(ItemCall call) {
        String action = call.statements().isEmpty()
                ? "calls " + call.callee()
                : "runs " + call.statements().first();
        LineCost last = call.last().with(action, Counts.ZERO, Optional.empty());
        String problem = switch (call.kind()) {
            case QUERY -> "queries";
            case LAZY_ASSOCIATION -> "loads an association";
            case REQUEST -> "sends a request";
            case WRITE -> "writes";
        };
        String remedy = switch (call.kind()) {
            case QUERY -> "Read the data of all items with one query before the loop, by a join or a list of keys.";
            case LAZY_ASSOCIATION -> "Load the association with the items, by a fetch join or an entity graph.";
            case REQUEST -> "Ask for all items in one request.";
            case WRITE -> "Write all items in one batch.";
        };
        return new Waste(
                call.reads() ? READ : WRITE,
                call.loop().with(problem + " for each item", Counts.ZERO, Optional.of(last)),
                remedy);
    }

    /** Whether it says more about a method than that method's advice by this rule does. */
    public static boolean replaces(Waste item, String rule, String className, String method) {
        return (rule.equals(WasteRule.CALL_IN_LOOP.id()) || rule.equals(ChangedLineWaste.MOCK_IN_LOOP))
                && isOne(item)
                && Stream.of(item.line(), item.payer())
                        .anyMatch(line -> line.className().equals(className)
                                && line.method().equals(method));
    }

    /** Whether it is about a call for each item. */
    public static boolean isOne(Waste waste) {
        return waste.rule().equals(READ) || waste.rule().equals(WRITE);
    }
}
