package dev.postage.report.code.changes;

import dev.postage.report.runs.MethodKey;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The main resources on the class path of a suite.
 *
 * <p>A resource is a change if a test JVM opened it at any time, even before the first test. It has no cost of its own
 * and can affect any test, so changed code that has grown keeps the blame.
 *
 * @param digests by name, those of the copies that were read; several modules may have one
 * @param listed false if the counts or the baseline say nothing about resources, so that none counts as changed
 */
public record MainResources(SortedMap<String, SortedSet<String>> digests, boolean listed) {
    public static final MainResources UNKNOWN = new MainResources(Collections.emptySortedMap(), false);

    /** Settings and queries decide how much work is done more often than texts and templates do. */
    private static final Pattern LIKELY_CAUSE =
            Pattern.compile("(?i)application|config|persistence|hibernate|mapper|logback|log4j|logging|\\.sql$");

    /**
     * The resources that were edited, added or deleted and that a JVM read, the likeliest cause of growth first.
     *
     * @param whole whether a missing resource is gone, rather than in a module whose tests did not run
     */
    public List<CodeChange> changesSince(MainResources before, boolean whole) {
        return Stream.concat(digests.keySet().stream(), before.digests.keySet().stream())
                .distinct()
                .filter(name -> listed && before.listed && differs(name, before, whole))
                .sorted(Comparator.comparing(name -> !LIKELY_CAUSE.matcher(name).find()))
                .map(MainResources::changeOf)
                .toList();
    }

    /** The changes of those resources that are on neither class path. Code may still open them by their paths. */
    public List<CodeChange> changesElsewhere(MainResources before, List<String> changed) {
        return changed.stream()
                .filter(name -> !digests.containsKey(name) && !before.digests.containsKey(name))
                .map(MainResources::changeOf)
                .toList();
    }

    private static CodeChange changeOf(String name) {
        return new CodeChange(CodeChange.Kind.RESOURCE, new MethodKey(name, "<resource>", name), "", 0, false, false);
    }

    /**
     * Whether a resource has changed. If only one side read a file that both have, then whatever decides to read it has
     * changed instead.
     */
    private boolean differs(String name, MainResources before, boolean whole) {
        if (isUnread(name) || before.isUnread(name)) {
            return false;
        }
        return whole
                ? !before.read(name).equals(read(name))
                : !before.read(name).containsAll(read(name));
    }

    /** What a new save records. Unread resources keep their digests, because reading may be nondeterministic. */
    public MainResources updatedBy(MainResources run, boolean whole) {
        SortedMap<String, SortedSet<String>> all = new TreeMap<>(whole ? Map.of() : digests);
        run.digests.forEach((name, now) -> all.put(name, now.isEmpty() ? read(name) : now));
        return run.listed ? new MainResources(all, true) : UNKNOWN;
    }

    private boolean isUnread(String name) {
        return digests.containsKey(name) && read(name).isEmpty();
    }

    private SortedSet<String> read(String name) {
        return digests.getOrDefault(name, Collections.emptySortedSet());
    }
}
