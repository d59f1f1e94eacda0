package dev.postage.agent.instrument;

import dev.postage.agent.instrument.scan.MethodFacts;
import dev.postage.agent.instrument.scan.UninstrumentedCallee;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides which classes and methods are not instrumented, and gives the reason. */
public final class ClassFilter {
    private static final String COUNTERS = "java/lang/Postage";

    /** JaCoCo's agent, as the beginning of an internal name. */
    public static final String JACOCO = "org/jacoco/agent/rt/internal";

    private static final String[][] EXCLUDED = {
        {JACOCO, "JaCoCo's agent"},
        {COUNTERS, "the agent's counters"},
        {"sun/instrument/", "runs only because an agent is there"},
    };

    /**
     * These classes and their nested ones switch the current thread. Others with similar names don't, so they are
     * matched exactly.
     */
    private static final List<String> SWITCHING = List.of(
            "java/lang/VirtualThread",
            "java/lang/BaseVirtualThread",
            "jdk/internal/vm/Continuation",
            "jdk/internal/misc/CarrierThread");

    /** The agent's root package, as the beginning of an internal name. */
    public static final String AGENT = "dev/postage/agent/";

    /** The packages below {@link #AGENT} that belong to the agent. */
    public static final List<String> PACKAGES = List.of(
            "boot",
            "contact",
            "determinism",
            "instrument",
            "cache",
            "library",
            "metrics",
            "probe",
            "sites",
            "collect",
            "counts",
            "flags",
            "heap",
            "options",
            "repeats",
            "runtime",
            "startup",
            "shaded");

    private final List<Pattern> userExcluded;

    /** @param userExcluded the patterns of the classes that the user excluded, matched against binary names */
    public ClassFilter(List<Pattern> userExcluded) {
        this.userExcluded = List.copyOf(userExcluded);
    }

    /** Why the class is not counted; empty when it is. */
    public Optional<String> excluded(String internalName) {
        if (ofAgent(internalName)) {
            return Optional.of("the agent itself");
        }
        if (SWITCHING.contains(outermost(internalName))) {
            return Optional.of("changes the current thread while it runs");
        }
        for (String[] rule : EXCLUDED) {
            if (internalName.startsWith(rule[0])) {
                return Optional.of(rule[1]);
            }
        }
        String name = internalName.replace('/', '.');
        for (Pattern pattern : userExcluded) {
            if (pattern.matcher(name).matches()) {
                return Optional.of("excluded by option " + pattern.pattern());
            }
        }
        return Optional.empty();
    }

    /** Whether the class is excluded only because the user asked for it. */
    public boolean excludedByUser(String internalName) {
        return excluded(internalName).isPresent()
                && new ClassFilter(List.of()).excluded(internalName).isEmpty();
    }

    /** Whether the class belongs to the agent, and so is never changed. */
    public static boolean isOwn(String internalName) {
        return internalName.startsWith(COUNTERS) || ofAgent(internalName);
    }

    private static String outermost(String internalName) {
        int nested = internalName.indexOf('$');
        return nested < 0 ? internalName : internalName.substring(0, nested);
    }

    private static boolean ofAgent(String internalName) {
        if (!internalName.startsWith(AGENT)) {
            return false;
        }
        int slash = internalName.indexOf('/', AGENT.length());
        return slash < 0 || PACKAGES.contains(internalName.substring(AGENT.length(), slash));
    }

    /**
     * Whether a method stays uninstrumented: either the interpreter has a native entry for it, so that its bytecode
     * never runs (HotSpot's {@code AbstractInterpreter::MethodKind}), or its callers count it.
     */
    public static boolean skipsBody(String className, String name, String descriptor, MethodFacts facts) {
        return switch (className) {
            // runs on uninitialised objects; its one instruction is charged to the caller
            case "java/lang/Object" -> name.equals("<init>");
            // an event class either has these methods, or inherits them from here
            case "jdk/internal/event/Event" -> UninstrumentedCallee.ofEvent(name, descriptor) > 0;
            // only the patched java.base has it, in place of a native method
            case "java/lang/Class" -> name.equals("hashCode");
            case "java/lang/Math" ->
                switch (name) {
                    case "sin", "cos", "tan", "sqrt", "log", "log10", "exp", "pow" -> true;
                    case "abs" -> descriptor.equals("(D)D");
                    case "fma" -> true;
                    default -> false;
                };
            case "java/lang/StrictMath" -> name.equals("sqrt");
            // in later JDK updates it calls a native method and has no interpreter entry of its own
            case "java/lang/ref/Reference" -> name.equals("get") && facts.calls == 0;
            case "java/util/zip/CRC32C" -> name.equals("updateBytes") || name.equals("updateDirectByteBuffer");
            case "java/lang/Float" -> name.equals("float16ToFloat") || name.equals("floatToFloat16");
            default -> false;
        };
    }
}
