package dev.postage.report.cost.waste;

import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.runs.TimeEstimate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Follows the expensive calls of a program into its libraries. Counts are totals of all messages.
 *
 * @param jars gives the file name of the jar with a class; empty for the JDK and for generated classes
 */
public record LibraryCalls(CallTree tree, Function<String, Optional<String>> jars) {

    /** A line is followed if one of its calls has one part in this many of the cost. */
    private static final int MIN_CALL_SHARE = 4;

    /** The user cannot edit a library, so its waste must have one part in this many of the instructions or time. */
    private static final int MIN_WASTE_SHARE = 10;

    private static final String REMEDY = "Try a newer release, or tell its maintainers.";

    /** For each line whose cost goes into a library, by its position, the method and jar that most of that is in. */
    public Map<String, String> hotSpots() {
        long total = tree.total().instructions();
        Map<String, String> spots = new HashMap<>();
        for (OwnCall call : OwnCall.in(tree)) {
            long cost = call.cost().instructions();
            if (MIN_CALL_SHARE * cost >= total) {
                call.frames().stream()
                        .filter(frame ->
                                frame.depth() > 1 && 2 * frame.inclusive().instructions() > cost)
                        .flatMap(frame -> describe(frame).stream())
                        .reduce((outer, inner) -> inner)
                        .ifPresent(spot -> spots.put(call.place().position(), spot));
            }
        }
        return spots;
    }

    /** The objects that libraries keep building, and the exceptions that they keep throwing far below the call. */
    public List<Waste> waste() {
        List<OwnCall> calls = OwnCall.in(tree);
        Set<Reusable> finished = calls.stream()
                .flatMap(call -> Reusable.builtIn(call.site().callee()).stream())
                .collect(Collectors.toCollection(HashSet::new));
        List<OwnCall> others = calls.stream()
                .filter(call -> Reusable.builtIn(call.site().callee()).isEmpty())
                .toList();
        // an object may be built below one call and first used below another, but that work is charged only once
        Function<Reusable, Counts> firstUses = kind -> finished.add(kind)
                ? others.stream().map(kind::firstUsesIn).reduce(Counts.ZERO, Counts::plus)
                : Counts.ZERO;
        Map<MethodKey, Optional<Reusable>> kinds = new HashMap<>();
        Function<OwnCall.Frame, Optional<Reusable>> kindOf =
                frame -> kinds.computeIfAbsent(frame.method(), method -> Reusable.builtIn(method.qualifiedName()));
        Map<List<Object>, Waste> sums = new LinkedHashMap<>();
        for (OwnCall call : others) {
            List<Waste> found = new ArrayList<>(exceptions(call));
            for (OwnCall.Frame frame : call.outermost(each -> kindOf.apply(each).isPresent())) {
                Reusable kind = kindOf.apply(frame).orElseThrow();
                Counts building = kind.costOf(call.below(frame));
                // a one-time object can leave a trace in a steady cost that varies
                if (building.instructions() > 0) {
                    inLibrary(
                                    WasteRule.REBUILT_OBJECT,
                                    call,
                                    frame,
                                    kind.problem(),
                                    building.plus(firstUses.apply(kind)))
                            .ifPresent(found::add);
                }
            }
            found.forEach(waste -> sums.merge(
                    List.of(waste.line().position(), waste.problem()),
                    waste,
                    (one, other) ->
                            one.with(one.line().counts().plus(other.line().counts()))));
        }
        Counts total = tree.total();
        return sums.values().stream()
                .filter(waste -> isLarge(waste.line().counts(), total))
                .toList();
    }

    private static boolean isLarge(Counts part, Counts total) {
        long time = total.extra(TimeEstimate.LABEL);
        return MIN_WASTE_SHARE * part.instructions() >= total.instructions()
                || (time > 0 && MIN_WASTE_SHARE * part.extra(TimeEstimate.LABEL) >= time);
    }

    private List<Waste> exceptions(OwnCall call) {
        return call.outermost(WasteMatchers::createsException).stream()
                .filter(frame -> frame.depth() > WasteMatchers.MAX_THROW_DEPTH)
                .flatMap(frame -> inLibrary(
                        WasteRule.ROUTINE_EXCEPTION,
                        call,
                        frame,
                        "throws " + SourceNames.withoutPackage(frame.method().className()),
                        frame.inclusive())
                        .stream())
                .toList();
    }

    /** Empty unless a library's method leads to the frame. */
    private Optional<Waste> inLibrary(WasteRule rule, OwnCall call, OwnCall.Frame frame, String problem, Counts cost) {
        return call.callersOf(frame).stream()
                .flatMap(caller -> describe(caller).stream())
                .findFirst()
                .map(method -> new Waste(
                        rule.id(),
                        call.place()
                                .with(
                                        method + " repeatedly " + problem,
                                        Items.removedFrom(cost).positivePart(),
                                        Optional.empty()),
                        REMEDY));
    }

    private Optional<String> describe(OwnCall.Frame frame) {
        String type = frame.method().className();
        return jars.apply(type)
                .map(jar -> SourceNames.withoutPackage(type) + "."
                        + LineCollector.sourceName(frame.method().name()) + " (" + jar + ")");
    }
}
