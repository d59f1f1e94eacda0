package dev.postage.report.verdict.accept;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Groups the causes that seem to be one change. Their line names each of them, so it accepts no other cause. */
final class RelatedCauses {
    /** This many causes in one class, or methods of one name, are no coincidence. */
    private static final int MIN_ALIKE = 3;

    private static final Pattern MEMBER = Pattern.compile("^([\\w.$]+)[#.]([\\w<>]+).*");

    private RelatedCauses() {}

    /** Causes belong together if they add to the same row or are named alike. Each group keeps their order. */
    static List<List<String>> groups(List<String> causes, Map<String, List<Excess>> growth) {
        List<String> listable = causes.stream().filter(AcceptLine::canList).toList();
        Map<Excess, List<String>> byExcess = new HashMap<>();
        listable.forEach(cause -> growth.get(cause)
                .forEach(excess ->
                        byExcess.computeIfAbsent(excess, _ -> new ArrayList<>()).add(cause)));
        Map<String, String> group = new HashMap<>();
        causes.forEach(cause -> group.put(cause, cause));
        Stream.of(
                        byExcess.values().stream(),
                        alike(listable.stream(), "$1"),
                        alike(listable.stream().filter(cause -> cause.contains("#")), "$2"))
                .flatMap(links -> links)
                .forEach(linked ->
                        linked.forEach(cause -> group.put(leader(cause, group), leader(linked.getFirst(), group))));
        return List.copyOf(causes.stream()
                .collect(Collectors.groupingBy(cause -> leader(cause, group)))
                .values());
    }

    /** The find of a union-find, in which each cause points to another of its group, and the leader to itself. */
    private static String leader(String cause, Map<String, String> group) {
        String at = cause;
        while (!group.get(at).equals(at)) {
            group.put(at, group.get(group.get(at)));
            at = group.get(at);
        }
        return at;
    }

    private static Stream<List<String>> alike(Stream<String> causes, String part) {
        return causes
                .collect(Collectors.groupingBy(cause -> MEMBER.matcher(cause).replaceFirst(part)))
                .values()
                .stream()
                .filter(group -> group.size() >= MIN_ALIKE);
    }
}
