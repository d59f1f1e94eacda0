package dev.postage.report.verdict.diff;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Pairs methods that were only renamed, so that their cost does not show up as both removed and added. */
public final class RenameDetector {
    /** The method name under which a baseline sums up the remaining methods of a package. */
    private static final String ALL_OTHERS = "*";

    /** Keys that identify a method, most reliable first. Two methods match if they alone share a key. */
    private static final List<BiFunction<MethodKey, Counts, String>> MATCH_KEYS = List.of(
            (method, _) -> method.className() + " " + withoutNumber(method.name()) + " " + method.descriptor(),
            (method, _) -> method.className() + " " + method.name(),
            (method, _) -> simpleName(method.className()) + " " + method.name() + " " + method.descriptor(),
            (method, cost) -> method.className() + " " + method.descriptor() + " " + cost.exactPart(),
            (method, cost) -> method.name() + " " + method.descriptor() + " " + cost.exactPart());

    private final SortedMap<MethodKey, Counts> removed;
    private final SortedMap<MethodKey, Counts> added;
    private final Map<MethodKey, MethodKey> oldNames = new HashMap<>();

    private RenameDetector(Map<MethodKey, Counts> before, Map<MethodKey, Counts> now) {
        removed = without(before, now);
        added = without(now, before);
    }

    /** Maps the new name of each renamed method to its old name. */
    public static Map<MethodKey, MethodKey> between(Map<MethodKey, Counts> before, Map<MethodKey, Counts> now) {
        RenameDetector renames = new RenameDetector(before, now);
        MATCH_KEYS.forEach(renames::pair);
        return renames.oldNames;
    }

    private static SortedMap<MethodKey, Counts> without(Map<MethodKey, Counts> some, Map<MethodKey, Counts> others) {
        SortedMap<MethodKey, Counts> left = new TreeMap<>(some);
        left.keySet().removeAll(others.keySet());
        left.keySet().removeIf(method -> method.name().equals(ALL_OTHERS) || method.namesType());
        return left;
    }

    private void pair(BiFunction<MethodKey, Counts, String> matchKey) {
        Map<String, List<MethodKey>> candidates = groupBy(removed, matchKey);
        groupBy(added, matchKey).forEach((shared, methods) -> {
            List<MethodKey> before = candidates.getOrDefault(shared, List.of());
            if (methods.size() == 1 && before.size() == 1) {
                oldNames.put(methods.getFirst(), before.getFirst());
                added.remove(methods.getFirst());
                removed.remove(before.getFirst());
            }
        });
    }

    private static Map<String, List<MethodKey>> groupBy(
            SortedMap<MethodKey, Counts> methods, BiFunction<MethodKey, Counts, String> matchKey) {
        Map<String, List<MethodKey>> all = new TreeMap<>();
        methods.forEach((method, cost) -> all.computeIfAbsent(matchKey.apply(method, cost), _ -> new ArrayList<>())
                .add(method));
        return all;
    }

    /** Compilers number lambdas and accessors by their place in the class. */
    private static String withoutNumber(String name) {
        return name.replaceAll("\\$[0-9]+$", "");
    }

    private static String simpleName(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }
}
