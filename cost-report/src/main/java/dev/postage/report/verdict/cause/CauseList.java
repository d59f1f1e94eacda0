package dev.postage.report.verdict.cause;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.JarFamily;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists rows under their causes. The jars of one family are one cause, led by the one that grew most. Not thread-safe.
 */
final class CauseList {
    private final List<CodeChange> resources;
    private final Map<Object, List<Entry>> groups = new LinkedHashMap<>();
    private final Map<CodeChange, Long> growthOfJars = new HashMap<>();

    private record Entry(JudgedTest row, Attribution attribution) {}

    /** @param resources the resources that have changed; none can be ruled out, so each cause mentions them */
    CauseList(List<CodeChange> resources) {
        this.resources = resources;
    }

    void add(JudgedTest row, Attribution attribution, List<ChangeCost> costs) {
        groups.computeIfAbsent(subject(attribution.cause()), _ -> new ArrayList<>())
                .add(new Entry(row, attribution));
        costs.stream()
                .filter(ChangeCost::isLibrary)
                .forEach(jar ->
                        growthOfJars.merge(jar.change(), jar.inRow().growth().instructions(), Long::sum));
    }

    private static Object subject(CodeChange change) {
        return change.kind() == CodeChange.Kind.LIBRARY
                ? JarFamily.of(change.key().descriptor())
                : change;
    }

    /** The first of these changes that was measured as the cause of a row so far. */
    Optional<Attribution> measuredAmong(List<CodeChange> changes) {
        return changes.stream()
                .flatMap(change -> groups.getOrDefault(subject(change), List.of()).stream())
                .map(Entry::attribution)
                .filter(Attribution::measured)
                .findFirst();
    }

    /** The causes, starting with the one that has the most rows. */
    List<GrowthCause> list() {
        return groups.values().stream()
                .sorted(Comparator.comparingInt(entries -> -entries.size()))
                .map(this::cause)
                .toList();
    }

    private GrowthCause cause(List<Entry> entries) {
        List<Attribution> all = entries.stream().map(Entry::attribution).toList();
        Object subject = subject(all.getFirst().cause());
        List<CodeChange> family = all.stream()
                .flatMap(each -> Stream.concat(Stream.of(each.cause()), each.others().stream()))
                .filter(change -> subject(change).equals(subject))
                .distinct()
                .sorted(Comparator.comparingLong(change -> -growthOfJars.getOrDefault(change, 0L)))
                .toList();
        Set<CodeChange> shared = new LinkedHashSet<>(all.getFirst().others());
        all.forEach(each -> shared.retainAll(Set.copyOf(each.others())));
        return new GrowthCause(
                family.getFirst(),
                entries.stream()
                        .map(entry -> OwnGrowth.of(entry.row()))
                        .sorted(Comparator.comparingDouble(row -> -row.largestGrowth()))
                        .map(OwnGrowth::test)
                        .toList(),
                Stream.of(
                                family.stream(),
                                all.stream().flatMap(each -> each.contributors().stream()),
                                shared.stream(),
                                resources.stream())
                        .flatMap(some -> some)
                        .distinct()
                        .skip(1)
                        .toList(),
                entries.stream()
                        .filter(entry -> !entry.attribution().measured())
                        .map(entry -> entry.row().method())
                        .collect(Collectors.toSet()));
    }
}
