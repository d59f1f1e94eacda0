package dev.postage.report.baseline;

import dev.postage.report.cost.lines.RecordedLine;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.TimeEstimate;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * Where the steady cost of a baseline's entry arises. All numbers are totals of all messages, and zeros are omitted.
 *
 * @param methods each method's own cost. A method named {@code *} without a descriptor is the sum of a package
 * @param types the allocations by type; very old files have none. A name that ends with {@code .*} is the sum of a
 *     package
 * @param prices the {@linkplain TimeEstimate#pricesId() table} that priced the time of the methods. The time in the
 *     entry's figures and spread always has this release's prices
 * @param lines the source lines of the program's own code; empty if they were not measured
 */
public record RecordedBreakdown(
        SortedMap<MethodKey, Counts> methods,
        SortedMap<String, Allocation> types,
        String prices,
        List<RecordedLine> lines) {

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
        return new RecordedBreakdown(otherMethods, otherTypes, prices, lines);
    }

    RecordedBreakdown withLines(List<RecordedLine> other) {
        return new RecordedBreakdown(methods, types, prices, other);
    }
}
