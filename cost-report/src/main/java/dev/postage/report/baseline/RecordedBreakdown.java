package dev.postage.report.baseline;

import dev.postage.report.cost.lines.RecordedLine;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MessageCounts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.TimeEstimate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where the steady cost of a baseline's entry arises. All numbers are totals of all messages, and zeros are omitted.
 *
 * @param methods each method's own cost. A method named {@code *} without a descriptor is the sum of a package
 * @param types the allocations by type; very old files have none. A name that ends with {@code .*} is the sum of a
 *     package
 * @param prices the {@linkplain TimeEstimate#pricesId() table} that priced the time of the methods. The time in the
 *     entry's figures and spread always has this release's prices
 * @param lines the source lines of the program's own code; empty if they were not measured
 * @param messages the cost of each steady message; empty if it is unknown
 * @param accepted what has been added to the saved cost since, by the name of its cause. It is in the entry's figures
 *     and messages, but not in its methods or lines
 */
public record RecordedBreakdown(
        SortedMap<MethodKey, Counts> methods,
        SortedMap<String, Allocation> types,
        String prices,
        List<RecordedLine> lines,
        Optional<MessageCounts> messages,
        Map<String, Counts> accepted) {
    /** A breakdown as the text of a baseline has it. */
    public RecordedBreakdown(
            SortedMap<MethodKey, Counts> methods,
            SortedMap<String, Allocation> types,
            String prices,
            List<RecordedLine> lines) {
        this(methods, types, prices, lines, Optional.empty(), Map.of());
    }

    public RecordedBreakdown {
        methods = Collections.unmodifiableSortedMap(methods);
        types = Collections.unmodifiableSortedMap(types);
        lines = lines.stream().sorted(RecordedLine.ORDER).toList();
    }

    /** A copy with the program's own methods and types added up by their stable names. */
    RecordedBreakdown withStableNames(OwnCode own) {
        return with(
                PackageSummary.stableMethods(methods, own), PackageSummary.stableTypes(types, own, Allocation::plus));
    }

    RecordedBreakdown with(SortedMap<MethodKey, Counts> otherMethods, SortedMap<String, Allocation> otherTypes) {
        return new RecordedBreakdown(otherMethods, otherTypes, prices, lines, messages, accepted);
    }

    RecordedBreakdown withLines(List<RecordedLine> other) {
        return new RecordedBreakdown(methods, types, prices, other, messages, accepted);
    }

    RecordedBreakdown withMessages(Optional<MessageCounts> other) {
        return new RecordedBreakdown(methods, types, prices, lines, other, accepted);
    }

    /** @param changes how much more each message costs; they are left out if they are those of other messages */
    RecordedBreakdown accepting(Map<String, Counts> causes, Optional<MessageCounts> changes) {
        Map<String, Counts> all = new TreeMap<>(accepted);
        causes.forEach((cause, amounts) -> all.merge(cause, amounts, Counts::plus));
        Optional<MessageCounts> raised = messages.map(saved -> changes.filter(more -> more.size() == saved.size())
                .map(more -> saved.combine(more, (value, change) -> Math.max(0, value + change)))
                .orElse(saved));
        return new RecordedBreakdown(methods, types, prices, lines, raised, all);
    }
}
