package dev.postage.agent.runtime;

import dev.postage.agent.collect.process.OtherAgents;
import dev.postage.agent.instrument.jacoco.TransformerInfoPatch;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the JDK call a {@link JacocoTransformer} instead of JaCoCo's own transformer, no matter when that is
 * registered.
 */
public final class JacocoHook implements ClassFileTransformer {
    private final Class<?> patched;

    private JacocoHook(Class<?> patched) {
        this.patched = patched;
    }

    /** The JVM's arguments that load JaCoCo's agent. */
    public static List<String> arguments(String[] commandLine) {
        List<String> found = new ArrayList<>();
        for (String argument : OtherAgents.javaAgentIn(commandLine) ? commandLine : new String[0]) {
            if (OtherAgents.isJacoco(argument)) {
                found.add(argument);
            }
        }
        return found;
    }

    /** Patches the JDK's transformer manager. The agent's hooks must be installed already. */
    public static void install(Instrumentation instrumentation) throws ReflectiveOperationException {
        // loading it would call the patched method
        Class.forName(JacocoTransformer.class.getName());
        Class<?> info = Class.forName("sun.instrument.TransformerManager$TransformerInfo");
        JacocoHook hook = new JacocoHook(info);
        var unused = JacocoTransformer.around(hook);
        instrumentation.addTransformer(hook, true);
        try {
            instrumentation.retransformClasses(info);
        } catch (UnmodifiableClassException e) {
            throw new ReflectiveOperationException("a JDK class could not be retransformed", e);
        }
    }

    @Override
    public byte[] transform(
            Module module, ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] file) {
        return redefined == patched ? TransformerInfoPatch.apply(file) : null;
    }
}
