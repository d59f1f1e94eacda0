package dev.postage.report.document.flame;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Owners;
import dev.postage.report.document.text.MethodNames;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Finds the place in the application's code whose cost grew most: one of its methods, or one of its calls into a library,
 * including everything that the library does there.
 *
 * @param owners decide which classes belong to the application
 */
public record LargestGrowth(MetricId metric, Owners owners) {

    /**
     * Describes that place in one line; empty if nothing grew in or below the application's methods.
     *
     * @param messages how many messages each tree covers, at least 1
     */
    public Optional<String> between(CallTree before, CallTree after, long messages) {
        return describe(
                before,
                after,
                growth -> MetricWords.named(metric, MetricWords.signed(metric, new Amount(growth, messages)))
                        + " per message");
    }

    /** Describes the largest growth in totals that have no unit. */
    public Optional<String> inTotals(CallTree before, CallTree after) {
        return describe(before, after, growth -> "+" + Numbers.whole(growth));
    }

    private Optional<String> describe(CallTree before, CallTree after, LongFunction<String> amount) {
        return byPlace(after.withoutTypes().minus(before.withoutTypes())).entrySet().stream()
                .filter(place -> !place.getKey().isEmpty() && place.getValue() > 0)
                .max(Map.Entry.comparingByValue())
                .map(place -> "Grew most, by " + amount.apply(place.getValue()) + ": "
                        + place.getKey().stream().map(MethodNames::of).collect(Collectors.joining(" calls ")));
    }

    /** Sums the paths by their last application method and the method that it calls. */
    private Map<List<MethodKey>, Long> byPlace(CallTree difference) {
        Map<List<MethodKey>, Long> sums = new LinkedHashMap<>();
        List<List<MethodKey>> places = new ArrayList<>();
        for (CallTree.Call call : difference.calls()) {
            List<MethodKey> place = place(call.caller() < 0 ? List.of() : places.get(call.caller()), call.method());
            places.add(place);
            sums.merge(place, metric.of(call.self()), Long::sum);
        }
        return sums;
    }

    private List<MethodKey> place(List<MethodKey> ofCaller, MethodKey method) {
        // what stands for a thread has no descriptor
        if (!method.descriptor().isEmpty() && owners.ownerOf(method.className()).equals(Owners.APPLICATION)) {
            return List.of(method);
        }
        return ofCaller.size() == 1 ? List.of(ofCaller.getFirst(), method) : ofCaller;
    }
}
