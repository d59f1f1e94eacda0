package dev.postage.agent;

import dev.postage.agent.collect.process.CountsFileLock;
import dev.postage.agent.collect.process.OtherAgents;
import dev.postage.agent.options.AgentOptions;
import dev.postage.agent.startup.AgentClassGuard;
import dev.postage.agent.startup.BootClasses;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.Optional;
import jdk.internal.misc.VM;

/**
 * Checks the JVM and the options, defines the boot classes and starts counting. {@link AgentLoader} calls it by
 * reflection.
 */
public final class AgentStart {
    /** Provides the bytes that each thread has allocated, and the JVM's arguments. */
    private static final String NEEDED = "jdk.management";

    private AgentStart() {}

    /**
     * Starts counting. If another running JVM owns the counts file, prints a note and lets the program run uncounted.
     *
     * @return an error message, or null if the program can start
     */
    public static String start(String text, Instrumentation instrumentation) {
        if (ModuleLayer.boot().findModule(NEEDED).isEmpty()) {
            return "the module " + NEEDED
                    + " is missing: add it to the JVM's --limit-modules, or use a runtime that has it";
        }
        AgentOptions options;
        try {
            options = withUnusedFile(text);
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
        Optional<String> owner = CountsFileLock.refused(options.out());
        if (owner.isPresent()) {
            System.err.println("postage agent, note: this JVM is not counted, because the counts file " + options.out()
                    + " belongs to " + owner.get() + ". To count this JVM too, give it another file with out=FILE");
            return null;
        }
        try {
            AgentClassGuard own = new AgentClassGuard();
            instrumentation.addTransformer(own, true);
            BootClasses.define(instrumentation);
            if (hasLinkedClasses(VM.getRuntimeArguments(), instrumentation)) {
                return "the JVM has loaded classes from an AOT cache, whose lambdas and method handles cannot be"
                        + " counted. Run the program without -XX:AOTCache and -XX:SharedArchiveFile, or create the"
                        + " cache with -XX:-AOTClassLinking";
            }
            // a native agent can attach unnoticed to a JVM that Postage did not start
            if (options.pinned() && !OtherAgents.anyIn(VM.getRuntimeArguments())) {
                own.startsAlone();
            }
            AgentInstaller.start(options, instrumentation, own);
            return null;
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
            return "could not start: " + e;
        }
    }

    /**
     * Whether the JVM has loaded all classes of an archive before any agent, including hidden ones, which cannot be
     * retransformed. No flag shows that, but every archive has the launcher's class, which is otherwise loaded later.
     */
    private static boolean hasLinkedClasses(String[] arguments, Instrumentation instrumentation) {
        boolean archive = false;
        for (String argument : arguments) {
            archive |= argument.contains("AOTCache=") || argument.contains("SharedArchiveFile=");
        }
        if (archive) {
            for (Class<?> type : instrumentation.getAllLoadedClasses()) {
                if (type.getName().equals("sun.launcher.LauncherHelper")) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Containers may all have the same process ID, and start at the same moment. */
    private static AgentOptions withUnusedFile(String text) {
        AgentOptions options = AgentOptions.parse(text);
        while (text.contains(CountsFileLock.PID) && !CountsFileLock.reserve(options.out())) {
            AgentOptions next = AgentOptions.parse(text);
            if (next.out().equals(options.out())) {
                break;
            }
            options = next;
        }
        return options;
    }
}
