package dev.postage.report.measure.runner;

import dev.postage.report.launch.Mode;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Unit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Derives the execution mode and the unit of the counts from what the JVM reported about its compiler and intrinsics.
 *
 * <p>If the JVM had a file of compiler commands or directives, any intrinsic may have been on, so its counts are not
 * trusted.
 */
final class ExecutionMode {

    private static final String COMPILER = "jvm.compiler";
    private static final String OFF = "jvm.intrinsics.off";
    private static final String ALL_BODIES = "instructions";

    /** The name of any execution mode other than those of {@link Mode}. */
    private static final String OTHER = "jit";

    private ExecutionMode() {}

    /**
     * The fingerprint entries for the mode, the unit and the number of disabled intrinsics.
     *
     * @param agent the entries that the agent wrote
     * @param known the intrinsics that must be off for C1 to count what the interpreter counts
     */
    static SortedMap<String, String> entries(Map<String, String> agent, List<String> known) {
        int feature = Runtime.Version.parse(agent.getOrDefault(Fingerprint.JAVA_VERSION, "1"))
                .feature();
        Set<String> off = Set.of(agent.getOrDefault(OFF, "").split(",", -1));
        List<String> knownOff = known.stream().filter(off::contains).toList();
        boolean allOff = !known.isEmpty() && knownOff.equals(known);
        Optional<Mode> mode = mode(agent.getOrDefault(COMPILER, ""), allOff);
        SortedMap<String, String> entries = new TreeMap<>();
        entries.put(OFF, known.isEmpty() ? "not known of Java " + feature : knownOff.size() + " of " + known.size());
        entries.put(Fingerprint.MODE, mode.map(Mode::word).orElse(OTHER));
        boolean all = mode.isPresent()
                && agent.getOrDefault(Fingerprint.COUNTED, ALL_BODIES).equals(ALL_BODIES);
        entries.put(Fingerprint.UNIT, (all ? Unit.INSTRUCTIONS : Unit.OUTSIDE_INTRINSICS).label());
        return entries;
    }

    /**
     * Whether the agent counted method bodies that intrinsics may have replaced, which makes the counts meaningless.
     */
    static boolean unitBroken(Map<String, String> agent, List<String> known) {
        return ALL_BODIES.equals(agent.get(Fingerprint.COUNTED))
                && !entries(agent, known).get(Fingerprint.UNIT).equals(Unit.INSTRUCTIONS.label());
    }

    private static Optional<Mode> mode(String compiler, boolean allOff) {
        if (compiler.equals("none")) {
            return Optional.of(Mode.XINT);
        }
        return compiler.equals("C1") && allOff ? Optional.of(Mode.FAST) : Optional.empty();
    }
}
