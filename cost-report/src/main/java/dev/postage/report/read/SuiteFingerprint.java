package dev.postage.report.read;

import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.Unit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Selects the conditions that decide whether the counts of two JVMs that users started can be added or compared. */
final class SuiteFingerprint {
    /** The agent's entries that are copied unchanged, in addition to those that describe the platform. */
    private static final List<String> RELEVANT =
            List.of("array.header", "object.alignment", "pinned", "reference.size");

    /** Marks agents such as Mockito's, which are ignored because they attach only in JVMs whose tests need them. */
    private static final String ATTACHED = " (attached)";

    /** The prefix of the agent's reason for not counting a class that the user excluded. */
    private static final String BY_OPTION = "excluded by option ";

    private SuiteFingerprint() {}

    /** The conditions of several JVMs, with all values of those that differ. */
    static Fingerprint union(List<Fingerprint> all) {
        TreeMap<String, String> entries = new TreeMap<>();
        all.stream()
                .flatMap(each -> each.entries().entrySet().stream())
                .distinct()
                .sorted(Map.Entry.comparingByValue())
                .forEach(entry -> entries.merge(entry.getKey(), entry.getValue(), (one, other) -> one + " | " + other));
        return new Fingerprint(entries);
    }

    static Fingerprint of(RawCounts counts) {
        Map<String, String> entries = counts.fingerprint();
        TreeMap<String, String> relevant = new TreeMap<>(entries);
        relevant.keySet().removeIf(name -> !RELEVANT.contains(name) && !PlatformChange.ENTRIES.contains(name));
        Unit unit =
                "instructions".equals(entries.get(Fingerprint.COUNTED)) ? Unit.INSTRUCTIONS : Unit.OUTSIDE_INTRINSICS;
        relevant.put(Fingerprint.UNIT, unit.label());
        String agents = entries.getOrDefault(Fingerprint.OTHER_AGENTS, "");
        relevant.put(
                Fingerprint.OTHER_AGENTS,
                Arrays.stream(agents.split(", ", -1))
                        .filter(agent -> !agent.endsWith(ATTACHED))
                        .collect(Collectors.joining(", ")));
        String without = counts.coverage().excluded().stream()
                .map(Coverage.Uncounted::reason)
                .filter(reason -> reason.startsWith(BY_OPTION))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        if (!without.isEmpty()) {
            relevant.put("counted.without", without);
        }
        return new Fingerprint(relevant);
    }
}
