package dev.postage.agent;

import dev.postage.agent.collect.CountsFileLock;
import dev.postage.agent.collect.OtherAgents;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.Optional;
import jdk.internal.misc.VM;

/** Wires the agent. Reached by name from {@link AgentLoader}. */
public final class AgentStart {
    /** Says what threads have allocated and how the VM was started. */
    private static final String NEEDED = "jdk.management";

    private AgentStart() {}

    /**
     * Starts counting, unless another JVM that still runs has the counts file: then a note says so and the program runs
     * as without the agent.
     *
     * @return what is wrong, in one sentence, or null when the program can begin
     */
    public static String start(String text, Instrumentation instrumentation) {
        if (ModuleLayer.boot().findModule(NEEDED).isEmpty()) {
            return "the module " + NEEDED
                    + " is missing: add it to the JVM's --limit-modules, or use a runtime that has it";
        }
        AgentOptions options;
        try {
            options = AgentOptions.parse(text);
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
        Optional<String> owner = CountsFileLock.refused(options.out());
        if (owner.isPresent()) {
            System.err.println("postage agent, note: this JVM is not counted, because the counts file " + options.out()
                    + " is that of " + owner.get() + ": to count this one, name another file with out=FILE");
            return null;
        }
        try {
            AgentClassGuard own = new AgentClassGuard();
            instrumentation.addTransformer(own, true);
            BootClasses.define(instrumentation);
            // to a JVM that is not Postage's a native agent may attach unseen
            if (options.pinned() && !OtherAgents.anyIn(VM.getRuntimeArguments())) {
                own.startsAlone();
            }
            AgentInstaller.start(options, instrumentation);
            return null;
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
            return "it could not start: " + e;
        }
    }
}
