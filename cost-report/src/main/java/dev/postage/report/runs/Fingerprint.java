package dev.postage.report.runs;

import dev.postage.agent.counts.ServiceCounts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The conditions that the numbers depend on, as named entries: the JDK, its flags, the agent and the program.
 *
 * <p>Entries whose name starts with {@link #PROGRAM} describe the measured program, such as the digest of its class
 * path. A baseline stores them, but they never make it incomparable: judging a changed program is what a baseline is
 * for.
 *
 * @param entries values by name; never times, never paths of output files. Possible secrets are {@linkplain Redaction removed}
 */
public record Fingerprint(SortedMap<String, String> entries) {

    /** The prefix of entries that describe the measured program. */
    public static final String PROGRAM = "program.";

    /**
     * The prefix of entries that identify the environment without revealing it: the machine, the user and their
     * folders. A program that reads these may cost a different amount elsewhere.
     */
    public static final String PLACE = PROGRAM + "at.";

    /** Name of the entry for the packages and classes of the {@linkplain OwnCode own code}, separated by spaces. */
    public static final String PACKAGES = PROGRAM + "packages";

    /**
     * Name of the entry that marks a baseline's scenario as declared to vary and recorded with its spread.
     */
    public static final String EXPECT = PROGRAM + "expect";

    /**
     * The prefix of entries for the program's environment variables and standard input. They exist only if the program
     * was given any.
     */
    public static final String INPUT = "input.";

    /** Name of the entry for the program's variables, separated by spaces: {@code NAME=VALUE}, or {@code NAME} if inherited. */
    public static final String ENVIRONMENT = INPUT + "environment";

    /** Name of the entry that describes the program's standard input. */
    public static final String STANDARD_INPUT = INPUT + "standard";

    /** Name of the entry for the agent's version. It does not prevent a comparison by itself. */
    public static final String AGENT_VERSION = "agent.version";

    /** Name of the entry that marks a scenario that was converted from an older version of the baseline format. */
    public static final String SAVED_BY = PROGRAM + "savedBy";

    /** Name of the entry for the version of the JDK, such as {@code 17.0.15+6}. */
    public static final String JAVA_VERSION = "java.runtime.version";

    /** Name of the entry for the JVM's flags, separated by spaces. */
    public static final String FLAGS = "jvm.flags";

    /** Name of the entry for how bytecode was run: {@code xint}, {@code fast}, or {@code jit} for anything else. */
    public static final String MODE = "mode";

    /** Name of the entry for the {@link Unit} of instruction counts. */
    public static final String UNIT = "unit";

    /** Name of the entry for the instructions that the agent was told to count, as the agent reports it. */
    public static final String COUNTED = "unit.counted";

    /** Name of the entry for the patterns of the threads that are counted; empty for all threads of the program. */
    public static final String THREADS = "counted.threads";

    /** The value of {@link #THREADS} that selects the threads that handle deliveries. */
    public static final String DELIVERING = "(those that handle deliveries)";

    /**
     * Name of the entry for the methods that counting is restricted to, with what they call; absent if everything is
     * counted.
     */
    public static final String INSIDE = "counted.inside";

    /** Name of the entry for the program's clock; absent if the real clock was requested. */
    public static final String CLOCK = "clock";

    /**
     * The prefix of the {@link #CLOCK} value if the real clock was used without being requested; the reason follows.
     */
    public static final String REAL_CLOCK = "real, ";

    /** Name of the entry for the JVM's other agents, each with its position. */
    public static final String OTHER_AGENTS = "other.agents";

    /** Name of the entry for the options that load other agents, separated by spaces. */
    public static final String AGENT_ARGUMENTS = OTHER_AGENTS + ".arguments";

    /** Name of the entry for the options that a test inherited from the JVM that runs the tests; absent if there are none. */
    public static final String INHERITED_OPTIONS = PROGRAM + "options";

    /** Present if a test was measured in a JVM that other tests share. Its cold numbers are then those of its baseline. */
    public static final String SHARED_JVM = PROGRAM + "sharedJvm";

    public Fingerprint {
        entries = Collections.unmodifiableSortedMap(new TreeMap<>(Redaction.entries(entries)));
    }

    /** The feature release of the measured JDK, such as 17. */
    public int javaRelease() {
        return Runtime.Version.parse(entries.getOrDefault(JAVA_VERSION, "17")).feature();
    }

    /** This fingerprint with more entries; an entry of the same name is replaced. */
    public Fingerprint with(Map<String, String> more) {
        TreeMap<String, String> all = new TreeMap<>(entries);
        all.putAll(more);
        return new Fingerprint(all);
    }

    /** The unit of the instruction counts; the weaker unit if it is unknown. */
    public Unit unit() {
        return Unit.INSTRUCTIONS.label().equals(entries.get(UNIT)) ? Unit.INSTRUCTIONS : Unit.OUTSIDE_INTRINSICS;
    }

    /** The version of the JDK, or {@code unknown}. */
    public String javaVersion() {
        return entries.getOrDefault(JAVA_VERSION, "unknown");
    }

    /** The JVM's other agents, each with its position; empty if there were none. */
    public Optional<String> otherAgents() {
        return Optional.ofNullable(entries.get(OTHER_AGENTS)).filter(agents -> !agents.isEmpty());
    }

    /** Whether this fingerprint, which is a baseline's, comes from another release of Postage than a new measurement's. */
    public boolean isFromOtherRelease(Fingerprint now) {
        return entries.containsKey(SAVED_BY)
                || !Objects.equals(entries.get(AGENT_VERSION), now.entries.get(AGENT_VERSION));
    }

    /** The entries that differ between the two fingerprints, sorted by name. */
    public List<Difference> differencesTo(Fingerprint later) {
        TreeSet<String> names = new TreeSet<>(entries.keySet());
        names.addAll(later.entries.keySet());
        List<Difference> differences = new ArrayList<>();
        for (String name : names) {
            Optional<String> before = Optional.ofNullable(entries.get(name));
            Optional<String> now = Optional.ofNullable(later.entries.get(name));
            if (!before.equals(now)) {
                differences.add(new Difference(name, before, now));
            }
        }
        return List.copyOf(differences);
    }

    /**
     * The differences that prevent a comparison. Entries that describe the program or the agent are ignored, as are
     * entries that one agent version does not write. The program's inputs must match, unless the baseline was recorded
     * without any. A hidden value matches every value.
     */
    public List<Difference> obstaclesTo(Fingerprint later) {
        return differencesTo(later).stream()
                .filter(Difference::preventsComparison)
                .toList();
    }

    /**
     * One entry that differs.
     *
     * @param name of the entry
     * @param before its value in the earlier fingerprint, if it has one
     * @param now its value in the later fingerprint, if it has one
     */
    public record Difference(String name, Optional<String> before, Optional<String> now) {
        public Difference {
            before = before.map(value -> Redaction.entry(name, value));
            now = now.map(value -> Redaction.entry(name, value));
        }

        private boolean preventsComparison() {
            if (before.isPresent() && now.isPresent() && Redaction.match(name, before.get(), now.get())) {
                return false;
            }
            boolean both = before.isPresent() && (now.isPresent() || name.startsWith(INPUT));
            return (both || name.equals(INSIDE)) && !name.startsWith(PROGRAM) && !name.equals(AGENT_VERSION);
        }
    }

    /** Whether the work of a server's requests was counted, rather than that of threads. */
    public boolean countsRequests() {
        return entries.getOrDefault(THREADS, "").startsWith(ServiceCounts.THREAD_PREFIX);
    }
}
