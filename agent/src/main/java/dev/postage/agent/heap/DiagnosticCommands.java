package dev.postage.agent.heap;

import java.lang.instrument.Instrumentation;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;

/** Runs the commands of {@code jcmd} in this JVM, without starting an MBean server or the attach listener. */
public final class DiagnosticCommands {
    private static final String PACKAGE = "com.sun.management.internal";

    private final Object commands;
    private final Method execute;

    /**
     * Loads and initialises classes of the JDK, so a JVM that Postage starts must not call it before the last delivery
     * has ended.
     *
     * @throws ReflectiveOperationException if this JDK implements the commands differently
     */
    public DiagnosticCommands(Instrumentation vm) throws ReflectiveOperationException {
        // the agent has asked for a bean at its start, which has loaded the native library of the commands
        Module module = ModuleLayer.boot().findModule("jdk.management").orElseThrow();
        Map<String, Set<Module>> opens = Map.of(PACKAGE, Set.of(DiagnosticCommands.class.getModule()));
        vm.redefineModule(module, Set.of(), Map.of(), opens, Set.of(), Map.of());
        Class<?> type = Class.forName(PACKAGE + ".DiagnosticCommandImpl", true, module.getClassLoader());
        Method instance = type.getDeclaredMethod("getDiagnosticCommandMBean");
        instance.setAccessible(true);
        commands = instance.invoke(null);
        execute = type.getDeclaredMethod("executeDiagnosticCommand", String.class);
        execute.setAccessible(true);
    }

    /**
     * Runs a command, such as {@code VM.info}, and returns its output.
     *
     * @throws ReflectiveOperationException if the JVM does not know the command, or the command fails
     */
    public String run(String command) throws ReflectiveOperationException {
        return (String) execute.invoke(commands, command);
    }
}
