package dev.postage.report.cost.waste;

import dev.postage.report.code.loops.Answer;
import dev.postage.report.code.loops.ItemCall;
import dev.postage.report.code.loops.LoopHistory;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Words a call for each item as advice. */
public final class ItemWaste {
    /** The name in JSON of a read for each item. */
    public static final String READ = "read-for-each-item";

    /** The name of the rule for a read for each item, if something about the read is unknown. */
    public static final String POSSIBLE_READ = "possible-read-for-each-item";

    /** Separates a callee from its SQL statement in a description. */
    public static final String RUNS = ", which runs ";

    /** The name of the rule for a write for each item. */
    public static final String WRITE = "write-for-each-item";

    private ItemWaste() {}

    /**
     * The loop is its line, and the line that reads or writes its payer.
     *
     * @param answer to all the questions about it
     */
    public static Waste of(ItemCall call, Answer answer) {
        LineCost last = call.last().with(action(call), Counts.ZERO);
        boolean certain = answer.equals(Answer.YES);
        String problem = switch (call.use().kind()) {
            case QUERY -> certain ? "queries" : "may query";
            case LAZY_ASSOCIATION -> certain ? "loads an association" : "may load an association";
            case REQUEST -> certain ? "sends a request" : "may send a request";
            case WRITE -> "writes";
        };
        List<String> sentences = new ArrayList<>();
        if (!call.tested()) {
            sentences.add("No test ran this read." + way(call));
        }
        call.route()
                .generatedFrom()
                .ifPresent(mapper -> sentences.add("The code to change is the mapper " + mapper + "."));
        answer.doubt().ifPresent(doubt -> sentences.add("Postage cannot tell " + doubt + "."));
        if (!answer.equals(LoopHistory.JOB) && !answer.equals(ItemCall.PRELOADED)) {
            sentences.add(remedy(call));
        }
        String read = certain ? READ : POSSIBLE_READ;
        LineCost loop = call.route().loop().with(problem + " for each item", Counts.ZERO, Optional.of(last));
        return new Waste(call.reads() ? read : WRITE, loop, String.join(" ", sentences));
    }

    private static String action(ItemCall call) {
        if (call.use().statements().isEmpty()) {
            return "calls " + call.use().callee();
        }
        String statement = call.use().statements().first();
        return call.isDeclaredByProject() ? "calls " + call.use().callee() + RUNS + statement : "runs " + statement;
    }

    /**
     * A sentence that names the methods between a loop and its call. A test's failure shows the way to a read, but
     * without one the reader would have to search for it.
     */
    private static String way(ItemCall call) {
        List<String> methods = call.route().lines().stream()
                .map(line -> SourceNames.withoutPackage(line.className()) + "." + line.method())
                .distinct()
                .skip(1)
                .toList();
        return methods.isEmpty() ? "" : " The loop gets there through " + String.join(" > ", methods) + ".";
    }

    private static String remedy(ItemCall call) {
        return switch (call.use().kind()) {
            case QUERY ->
                "Read the data of all items with one query before the loop, unless the loop changes that data.";
            case LAZY_ASSOCIATION -> "Load the association with the items, by a left fetch join or an entity graph.";
            case REQUEST -> "If the requests are independent, ask for all items in one request.";
            case WRITE -> "Write all items in one batch, unless each must succeed or fail on its own.";
        };
    }

    /**
     * Whether a finding about a call for each item says more about a method than that method's advice by this rule
     * does.
     */
    public static boolean replaces(Waste item, String rule, String className, String method) {
        return (rule.equals(WasteRule.CALL_IN_LOOP.id()) || rule.equals(ChangedLineWaste.MOCK_IN_LOOP))
                && isOne(item)
                && Stream.of(item.line(), item.payer())
                        .anyMatch(line -> line.className().equals(className)
                                && line.method().equals(method));
    }

    /** Whether a finding is about a call for each item. */
    public static boolean isOne(Waste waste) {
        return Set.of(READ, POSSIBLE_READ, WRITE).contains(waste.rule());
    }
}
