package dev.postage.report.runs;

import dev.postage.agent.counts.ServiceCounts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The conditions that the numbers depend on: the JDK, its flags, the agent and the program. They are named entries, so
 * that a release can also store and compare those that it does not know. The names are for the code that records the
 * conditions; everything else uses the accessors.
 *
 * <p>Entries whose name starts with {@link #PROGRAM} describe the measured program, such as the digest of its class
 * path. A baseline stores them, but they never make it incomparable: judging a changed program is what a baseline is
 * for.
 *
 * @param entries values by name; never times, never paths of output files. Possible secrets are {@linkplain Redaction removed}
 */
public record Fingerprint(SortedMap<String, String> entries) {
    public static final String PROGRAM = "program.";

    /** The prefix of digests of the machine, the user and their folders, which a program's cost may depend on. */
    public static final String PLACE = PROGRAM + "at.";

    /** The packages and classes of the {@linkplain OwnCode own code}, separated by spaces. */
    public static final String PACKAGES = PROGRAM + "packages";

    /** The options that a test inherited from the JVM that runs the tests; absent if there are none. */
    public static final String INHERITED_OPTIONS = PROGRAM + "options";

    /** A digest of the JDK's classes that the messages ran. Only new baselines and comparisons of platforms have it. */
    public static final String JDK_CLASSES = PROGRAM + "jdkClasses";

    /** Which of several {@link #INSIDE} methods the messages ran. Only baselines have it. */
    public static final String INSIDE_RAN = PROGRAM + "insideRan";

    public static final String TEST_INPUTS = PROGRAM + "testInputs";
    public static final String SHARED_JVM = PROGRAM + "sharedJvm";

    /** The prefix of the next two entries, which only exist if the program was given such input. */
    private static final String INPUT = "input.";

    /** The program's variables, separated by spaces: {@code NAME=VALUE}, or {@code NAME} if inherited. */
    public static final String ENVIRONMENT = INPUT + "environment";

    public static final String STANDARD_INPUT = INPUT + "standard";
    public static final String AGENT_VERSION = "agent.version";
    public static final String JAVA_VERSION = "java.runtime.version";
    public static final String FLAGS = "jvm.flags";
    public static final String MODE = "mode";
    public static final String UNIT = "unit";
    public static final String OTHER_AGENTS = "other.agents";
    public static final String AGENT_ARGUMENTS = OTHER_AGENTS + ".arguments";
    public static final String THREADS = "counted.threads";
    public static final String INSIDE = "counted.inside";
    public static final String OPERATIONS = "counted.operations";
    public static final String CLOCK = "clock";

    /** The instructions that the agent was told to count, as the agent reports it. */
    public static final String COUNTED = "unit.counted";

    /** The value of {@link #THREADS} that selects the threads that handle deliveries. */
    public static final String DELIVERING = "(those that handle deliveries)";

    /** Begins the value of {@link #CLOCK} if the real clock was used without being requested; the reason follows. */
    public static final String REAL_CLOCK = "real, ";

    /** Whose work was counted. {@code PROGRAM} is every thread but the JVM's own. */
    public enum CountedThreads {
        PROGRAM,
        ALL,
        DELIVERING,
        NAMED,
        REQUESTS,
        UNKNOWN
    }

    /** What an entry is about, as far as a report or a comparison treats it specially. */
    public enum Subject {
        PROGRAM,
        JAVA_VERSION,
        AGENT_VERSION,
        UNIT,
        OTHER_AGENTS,
        OTHER
    }

    /** The sizes that the size of an object is made up of. */
    public record ObjectLayout(long arrayHeaderBytes, long referenceBytes, long alignmentBytes) {}

    public Fingerprint {
        entries = Collections.unmodifiableSortedMap(new TreeMap<>(Redaction.entries(entries)));
    }

    /** This fingerprint with more entries; an entry of the same name is replaced. */
    public Fingerprint with(Map<String, String> more) {
        TreeMap<String, String> all = new TreeMap<>(entries);
        all.putAll(more);
        return new Fingerprint(all);
    }

    /** This fingerprint with the other agents of that one. */
    public Fingerprint withAgentsOf(Fingerprint other) {
        TreeMap<String, String> all = new TreeMap<>(entries);
        for (String name : List.of(OTHER_AGENTS, AGENT_ARGUMENTS)) {
            all.compute(name, (_, _) -> other.entries.get(name));
        }
        return new Fingerprint(all);
    }

    Optional<String> find(String name) {
        return Optional.ofNullable(entries.get(name));
    }

    /** The unit of the instruction counts; the weaker unit if it is unknown. */
    public Unit unit() {
        return Unit.INSTRUCTIONS.label().equals(entries.get(UNIT)) ? Unit.INSTRUCTIONS : Unit.OUTSIDE_INTRINSICS;
    }

    /** Whether the JVM ran without a compiler. */
    public boolean wasInterpreted() {
        return "xint".equals(entries.get(MODE));
    }

    /**
     * The version of the JDK for people to read, such as {@code 17.0.15+6} or {@code unknown}. A suite may have
     * several.
     */
    public String javaVersion() {
        return entries.getOrDefault(JAVA_VERSION, "unknown");
    }

    public boolean hasJavaVersion() {
        return entries.containsKey(JAVA_VERSION);
    }

    /** The feature release of the first of those versions, such as 21; 17 if it is unknown. */
    public int javaRelease() {
        String digits = javaVersion().split("\\D", 2)[0];
        return digits.matches("\\d{1,9}") ? Integer.parseInt(digits) : 17;
    }

    /** The JVM's flags, without those that load agents. */
    public List<String> flags() {
        return find(FLAGS).map(flags -> List.of(flags.split(" (?=-)", -1))).orElse(List.of());
    }

    /** Only for the fingerprint of a run, which always has the layout. */
    public ObjectLayout layout() {
        return new ObjectLayout(
                Long.parseLong(entries.get("array.header")),
                Long.parseLong(entries.get("reference.size")),
                Long.parseLong(entries.get("object.alignment")));
    }

    /** The JVM's other agents, each with its position; empty if there were none. */
    public Optional<String> otherAgents() {
        return find(OTHER_AGENTS).filter(agents -> !agents.isEmpty());
    }

    /** Whether one of those started after Postage's. */
    public boolean hasLaterAgent() {
        String agents = otherAgents().orElse("");
        return agents.contains("(after)") || agents.contains("(attached)");
    }

    /** The options that load those agents, separated by spaces. */
    public Optional<String> agentArguments() {
        return find(AGENT_ARGUMENTS);
    }

    public CountedThreads threads() {
        return switch (entries.get(THREADS)) {
            case null -> CountedThreads.UNKNOWN;
            case "" -> CountedThreads.PROGRAM;
            case "*" -> CountedThreads.ALL;
            case DELIVERING -> CountedThreads.DELIVERING;
            case String names when names.startsWith(ServiceCounts.THREAD_PREFIX) -> CountedThreads.REQUESTS;
            default -> CountedThreads.NAMED;
        };
    }

    /** Whether the work of a server's requests was counted, rather than that of threads. */
    public boolean countsRequests() {
        return threads() == CountedThreads.REQUESTS;
    }

    /** Whether both select their threads or requests by the same patterns. */
    public boolean hasThreadsOf(Fingerprint other) {
        return find(THREADS).equals(other.find(THREADS));
    }

    /** The methods that counting was restricted to, separated by spaces; empty if everything was counted. */
    public Optional<String> inside() {
        return find(INSIDE);
    }

    /** Those of the {@link #inside} methods that are among these, as the user named them. */
    public List<String> insideAmong(Set<MethodKey> methods) {
        List<String> names = new ArrayList<>(List.of(inside().orElse("").split(" ", -1)));
        names.removeIf(name -> methods.stream().noneMatch(method -> method.isNamed(name)));
        return names;
    }

    /** The value of {@link #INSIDE_RAN}; empty in older baselines, and if there are not several such methods. */
    public Optional<List<String>> insideRan() {
        return find(INSIDE_RAN).map(names -> List.of(names.split(" ", -1)));
    }

    public boolean isBenchmark() {
        return entries.containsKey(OPERATIONS);
    }

    /** The messages in each delivery. That is 1, unless one call of a JMH benchmark stands for several operations. */
    public long operationsPerDelivery() {
        return find(OPERATIONS).map(Long::valueOf).orElse(1L);
    }

    /** Whether the work clock was requested, even if the program could not get it. */
    public boolean requestedWorkClock() {
        return entries.containsKey(CLOCK);
    }

    /** Why the program got the real clock instead, as a clause; empty if it got the clock that was requested. */
    public Optional<String> whyRealClock() {
        return find(CLOCK)
                .filter(clock -> clock.startsWith(REAL_CLOCK))
                .map(clock -> clock.substring(REAL_CLOCK.length()));
    }

    /** Whether a test was measured in a JVM that other tests share. Its cold numbers are then those of its baseline. */
    public boolean isOfSharedJvm() {
        return entries.containsKey(SHARED_JVM);
    }

    /** In a baseline, the digest of all that could affect a test with {@code @MessageCost} when it was saved. */
    public Optional<String> testInputs() {
        return find(TEST_INPUTS);
    }

    /** The version of the agent, which does not prevent a comparison by itself. */
    public Optional<String> agentVersion() {
        return find(AGENT_VERSION);
    }

    /** The names of the {@linkplain #PLACE places} that both have recorded, and that differ. */
    public List<String> otherPlaces(Fingerprint later) {
        return differencesTo(later).stream()
                .filter(each -> each.name.startsWith(PLACE) && each.before.isPresent() && each.now.isPresent())
                .map(each -> each.name.substring(PLACE.length()))
                .toList();
    }

    /** The entries that differ between the two fingerprints, sorted by name. */
    public List<Difference> differencesTo(Fingerprint later) {
        TreeSet<String> names = new TreeSet<>(entries.keySet());
        names.addAll(later.entries.keySet());
        return names.stream()
                .filter(name -> !find(name).equals(later.find(name)))
                .map(name -> new Difference(name, find(name), later.find(name)))
                .toList();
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

    /** Whether an entry describes the program or the agent's release, which never prevents a comparison. */
    public static boolean isIncidental(String name) {
        return name.startsWith(PROGRAM) || name.equals(AGENT_VERSION);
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

        public Subject subject() {
            return switch (name) {
                case JAVA_VERSION -> Subject.JAVA_VERSION;
                case AGENT_VERSION -> Subject.AGENT_VERSION;
                case UNIT -> Subject.UNIT;
                case OTHER_AGENTS -> Subject.OTHER_AGENTS;
                default -> name.startsWith(PROGRAM) ? Subject.PROGRAM : Subject.OTHER;
            };
        }

        private boolean preventsComparison() {
            if (before.isPresent() && now.isPresent() && Redaction.match(name, before.get(), now.get())) {
                return false;
            }
            boolean both = before.isPresent() && (now.isPresent() || name.startsWith(INPUT));
            return (both || name.equals(INSIDE)) && !isIncidental(name);
        }
    }
}
