package dev.postage.agent.collect.process;

import dev.postage.agent.boot.PostageAttachedAgents;
import dev.postage.agent.counts.OptionRedactor;
import java.io.File;
import java.lang.instrument.Instrumentation;
import java.net.URISyntaxException;
import java.net.URL;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * Lists the JVM's other agents for the fingerprint: those on the command line, and Java agents that attached later. A
 * native agent that attaches later cannot be detected.
 */
public final class OtherAgents {
    private static final String JAVA = "-javaagent:";

    private final List<String> agents = new ArrayList<>();
    private final List<String> arguments = new ArrayList<>();

    private OtherAgents() {}

    /**
     * Adds {@code other.agents}, each with its position relative to this agent, and their arguments if there are any.
     */
    static void describe(List<String> commandLine, Instrumentation vm, SortedMap<String, String> entries) {
        OtherAgents others = new OtherAgents();
        String place = "before";
        for (String argument : commandLine) {
            if (isOwn(argument)) {
                place = "after";
            } else if (OptionRedactor.isAgent(argument)) {
                others.add(argument, place);
            }
        }
        others.attached(vm);
        entries.put("other.agents", String.join(", ", others.agents));
        if (!others.arguments.isEmpty()) {
            entries.put("other.agents.arguments", String.join(" ", others.arguments));
        }
    }

    /** Whether the command line has a Java agent besides this one. */
    public static boolean javaAgentIn(String[] commandLine) {
        int agents = 0;
        for (String argument : commandLine) {
            if (argument.startsWith(JAVA)) {
                agents++;
            }
        }
        return agents > 1;
    }

    /** Whether the command line has any agent besides this one, Java or native. */
    public static boolean anyIn(String[] commandLine) {
        int agents = 0;
        for (String argument : commandLine) {
            agents += OptionRedactor.isAgent(argument) ? 1 : 0;
        }
        return agents > 1;
    }

    /** Whether an argument of the JVM loads JaCoCo's agent. */
    public static boolean isJacoco(String argument) {
        return argument.startsWith(JAVA)
                && AgentJarDetector.entryOf(path(argument)).startsWith("org.jacoco.agent.rt.");
    }

    private static boolean isOwn(String argument) {
        return argument.startsWith(JAVA) && AgentJarDetector.is(path(argument));
    }

    /** Native agents have no position, because the JVM always starts them first. */
    private void add(String argument, String place) {
        agents.add(new File(path(argument)).getName() + (argument.startsWith(JAVA) ? " (" + place + ")" : " (native)"));
        arguments.add(OptionRedactor.redact(argument));
    }

    /** The part of the argument between the colon and the agent's options. */
    private static String path(String argument) {
        int start = argument.indexOf(':') + 1;
        int equals = argument.indexOf('=', start);
        return argument.substring(start, equals < 0 ? argument.length() : equals);
    }

    private void attached(Instrumentation vm) {
        Set<String> names = new HashSet<>(List.of(PostageAttachedAgents.mainClasses()));
        if (names.isEmpty()) {
            return;
        }
        for (Class<?> type : vm.getAllLoadedClasses()) {
            if (type.getClassLoader() == ClassLoader.getSystemClassLoader() && names.remove(type.getName())) {
                agents.add(file(type) + " (attached)");
            }
        }
        for (String name : names) {
            agents.add(name + " (attached)");
        }
    }

    private static String file(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        URL place = source == null ? null : source.getLocation();
        if (place == null || !place.getPath().endsWith(".jar")) {
            return type.getName();
        }
        try {
            return new File(place.toURI()).getName();
        } catch (URISyntaxException | IllegalArgumentException e) {
            // a jar that is not a plain file, such as one in another
            return type.getName();
        }
    }
}
