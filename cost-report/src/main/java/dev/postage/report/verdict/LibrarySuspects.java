package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.runs.Libraries;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which libraries may have caused a breach, if they have changed since the baseline.
 *
 * <p>A jar that keeps its version, such as a snapshot, is not seen to have changed.
 */
public final class LibrarySuspects {
    /** Code has grown if it has more than a tenth of all growth in instructions. */
    private static final int SHARE_DIVISOR = 10;

    private final NavigableMap<String, List<String>> byPackage = new TreeMap<>();
    private final Map<String, Long> growth = new HashMap<>();
    private final Map<String, Long> instructions = new HashMap<>();
    private final long notable;
    private final boolean ownCause;

    public LibrarySuspects(Judged judged, Recorded baseline) {
        Cost cost = judged.cost();
        for (Map.Entry<String, String> each : Libraries.packages(cost.runs().fingerprint())) {
            byPackage.computeIfAbsent(each.getKey(), _ -> new ArrayList<>()).add(each.getValue());
        }
        cost.methods().forEach((method, counts) -> add(instructions, method, counts.instructions()));
        OwnCode own = OwnCode.of(cost.runs().fingerprint());
        long ownGrowth = 0;
        for (MethodGrowth method : new BaselineDiff(baseline, cost).methods()) {
            if (own.contains(method.method().className())) {
                ownGrowth += method.more().instructions();
            } else {
                add(growth, method.method(), method.more().instructions());
            }
        }
        long all = cost.figures().steady().instructions()
                - baseline.figures().steady().instructions();
        notable = Math.max(0, all / SHARE_DIVISOR);
        Culprits culprits = Culprits.of(judged);
        if (culprits.compared() && !culprits.lines().isEmpty()) {
            ownCause =
                    ownGrowth > notable || isEdited(culprits.lines().getFirst().position(), cost, baseline);
        } else {
            ownCause = ownGrowth > 0;
        }
    }

    /**
     * Whether a library is a suspect. A library can also cost more by what it has the JDK do. So unless the program's
     * own code explains the growth, it is enough that the library runs, or that it has been removed.
     */
    public boolean contains(String library, boolean removed) {
        boolean runs = instructions.containsKey(library);
        return ownCause ? runs && growth.getOrDefault(library, 0L) > notable : runs || removed;
    }

    /**
     * Orders libraries by their growth, largest first. Libraries that share a sum in the baseline are ordered by their
     * cost.
     */
    public Comparator<String> order() {
        return Comparator.comparingLong((String library) -> -Math.max(0, growth.getOrDefault(library, 0L)))
                .thenComparingLong(library -> -instructions.getOrDefault(library, 0L));
    }

    private static boolean isEdited(String position, Cost cost, Recorded baseline) {
        for (MeasuredLine line : cost.lines().lines()) {
            if (line.place().position().equals(position)) {
                return baseline.breakdown().lines().stream()
                        .noneMatch(old -> old.digest().equals(line.recorded().digest()));
            }
        }
        return false;
    }

    /** @param method may be a baseline's sum of a package, which covers all libraries below that package */
    private void add(Map<String, Long> totals, MethodKey method, long amount) {
        String name = method.className().replace(".*", "");
        Set<String> libraries = new HashSet<>();
        byPackage.subMap(name + ".", name + "/").values().forEach(libraries::addAll);
        while (!byPackage.containsKey(name) && name.contains(".")) {
            name = name.substring(0, name.lastIndexOf('.'));
        }
        libraries.addAll(byPackage.getOrDefault(name, List.of()));
        libraries.forEach(library -> totals.merge(library, amount, Long::sum));
    }
}
