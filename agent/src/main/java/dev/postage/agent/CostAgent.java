package dev.postage.agent;

import java.lang.instrument.Instrumentation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/**
 * The agent's entry point. This is the only class compiled for Java 8, so that an older JVM can load it and print a
 * helpful error. It reaches the rest of the agent by reflection.
 *
 * <p>The agent cannot run under a security manager that denies its jar {@code AllPermission}, without the module
 * {@code jdk.management}, with a system class loader that ignores the jars that the JVM appends, or in a JVM that
 * creates a class data archive or an AOT cache. It refuses an existing cache from which the JVM has loaded
 * classes in advance.
 */
public final class CostAgent {
    private static final int OLDEST = 17;

    /**
     * Parts of the names of unsupported JVMs, whose class loading, object layout and compilers differ from HotSpot's.
     */
    private static final String[] OTHERS = {"J9", "Substrate", "Espresso"};

    private CostAgent() {}

    /** Called by the JVM before {@code main}; ends the JVM with exit code 1 when the agent cannot start. */
    public static void premain(String options, Instrumentation instrumentation) {
        String problem = problemWith(System.getProperty("java.specification.version"));
        if (problem == null) {
            problem = problemWithVm(System.getProperty("java.vm.name", ""));
        }
        if (problem == null) {
            problem = start(options, instrumentation);
        }
        if (problem != null) {
            System.err.println("postage agent: " + problem);
            System.err.flush();
            // if a security manager denies this too, the JVM aborts because premain failed
            Runtime.getRuntime().halt(1);
        }
    }

    /** Returns an error message if the Java version is too old, or else null. */
    static String problemWith(String specificationVersion) {
        String major = specificationVersion.startsWith("1.") ? specificationVersion.substring(2) : specificationVersion;
        return Integer.parseInt(major) < OLDEST
                ? "Java " + OLDEST + " or newer is required, but this is Java " + major
                        + ". Run the program on a newer JVM."
                : null;
    }

    /** Returns an error message if the JVM is not supported, or else null. */
    static String problemWithVm(String name) {
        for (String other : OTHERS) {
            if (name.contains(other)) {
                return name + " is not supported. Run the program on a HotSpot-based JDK, such as Temurin.";
            }
        }
        return null;
    }

    private static String start(String options, Instrumentation instrumentation) {
        try {
            Class<?> loader = Class.forName("dev.postage.agent.AgentLoader");
            Method start = loader.getDeclaredMethod("start", String.class, Instrumentation.class);
            start.setAccessible(true);
            return (String) start.invoke(null, options, instrumentation);
        } catch (InvocationTargetException e) {
            return "could not start: " + innermost(e);
        } catch (ReflectiveOperationException e) {
            return "the agent's jar is damaged: " + e;
        } catch (SecurityException e) {
            return "blocked by the security manager: " + e.getMessage()
                    + ". Grant java.security.AllPermission to the agent's jar, or run the program without a"
                    + " security manager";
        }
    }

    /** Unwraps the exception, which has passed through several reflective calls. */
    private static Throwable innermost(InvocationTargetException e) {
        Throwable thrown = e;
        while (thrown instanceof InvocationTargetException && thrown.getCause() != null) {
            thrown = thrown.getCause();
        }
        return thrown;
    }
}
