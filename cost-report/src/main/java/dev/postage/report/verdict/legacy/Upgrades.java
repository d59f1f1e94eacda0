package dev.postage.report.verdict.legacy;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.code.changes.JarFamily;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes one cause of the jars that moved together, led by the one whose code grew. It never changes a verdict. */
record Upgrades(Evidence evidence) {
    /** A jar of another family takes the lead only if this share of the growth is in its code. */
    private static final double NOTABLE_SHARE = 0.05;

    List<GrowthCause> merged(List<GrowthCause> causes) {
        Map<Object, List<GrowthCause>> groups = causes.stream()
                .collect(Collectors.groupingBy(
                        cause -> isJar(cause.change())
                                ? family(upgrade(List.of(cause)).change())
                                : cause.change(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return groups.values().stream()
                .map(group -> isJar(group.get(0).change()) ? upgrade(group) : group.get(0))
                .toList();
    }

    private GrowthCause upgrade(List<GrowthCause> parts) {
        List<OwnGrowth> rows = parts.stream()
                .flatMap(part -> part.tests().stream())
                .map(OwnGrowth::of)
                .sorted(Comparator.comparingDouble(row -> -row.largestGrowth()))
                .toList();
        String family = family(parts.get(0).change());
        Map<CodeChange, Long> mentions = parts.stream()
                .flatMap(part -> suspects(part).distinct())
                .collect(Collectors.groupingBy(change -> change, Collectors.counting()));
        List<CodeChange> changes = parts.stream()
                .flatMap(Upgrades::suspects)
                .distinct()
                .filter(change -> family(change).equals(family) || mentions.get(change) == parts.size())
                .toList();
        CodeChange leader = leader(
                changes.stream()
                        .filter(change -> isJar(change) && (family(change).equals(family) || grewNotably(change, rows)))
                        .toList(),
                rows);
        return new GrowthCause(
                leader,
                rows.stream().map(OwnGrowth::test).toList(),
                changes.stream().filter(change -> !change.equals(leader)).toList());
    }

    /** If the baseline lacks the cost of any jar, the best guess is the one that does most in these rows. */
    private CodeChange leader(List<CodeChange> jars, List<OwnGrowth> rows) {
        boolean known =
                jars.stream().allMatch(jar -> evidence.growthOfLibrary(jar).isPresent());
        return Collections.max(
                jars,
                Comparator.comparingLong((CodeChange jar) ->
                                known ? evidence.growthOfLibrary(jar).orElseThrow() : 0)
                        .thenComparingLong(jar -> instructions(jar, rows)));
    }

    private boolean grewNotably(CodeChange jar, List<OwnGrowth> rows) {
        long growth = Math.min(evidence.growthOfLibrary(jar).orElse(0L), instructions(jar, rows));
        return Suspect.share(new Counts(growth, 0, 0), rows, Metric.INSTRUCTIONS) >= NOTABLE_SHARE;
    }

    private long instructions(CodeChange jar, List<OwnGrowth> rows) {
        return rows.stream()
                .map(row -> evidence.reach().of(row.test().cost()).getOrDefault(jar, Counts.ZERO))
                .mapToLong(Counts::instructions)
                .sum();
    }

    private static Stream<CodeChange> suspects(GrowthCause cause) {
        return Stream.concat(Stream.of(cause.change()), cause.alternatives().stream());
    }

    private static boolean isJar(CodeChange change) {
        return change.kind() == CodeChange.Kind.LIBRARY;
    }

    private static String family(CodeChange jar) {
        return JarFamily.of(jar.key().descriptor());
    }
}
