package dev.postage.agent.startup;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Makes the class loaders of other agents resolve the boot classes before anything is instrumented. Another agent may
 * have changed {@code ClassLoader.loadClass} to call one of its own classes. Once instrumented, that class would look
 * up the counters through {@code loadClass}, and so recurse forever.
 */
public final class OtherAgentLoaders {
    private static final ClassLoader OWN = OtherAgentLoaders.class.getClassLoader();
    private static final String OF_THE_JDK = "jdk.internal.";

    private OtherAgentLoaders() {}

    public static void resolveCounters(Class<?>[] loaded) {
        Set<ClassLoader> done = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Class<?> type : loaded) {
            ClassLoader loader = type.getClassLoader();
            if (loader != null && isOfOtherAgent(loader) && done.add(loader)) {
                resolveCounters(loader);
            }
        }
    }

    private static boolean isOfOtherAgent(ClassLoader loader) {
        return loader != OWN && !loader.getClass().getName().startsWith(OF_THE_JDK);
    }

    private static void resolveCounters(ClassLoader loader) {
        for (String name : BootClasses.names()) {
            try {
                Class.forName("java.lang." + name, false, loader);
            } catch (ClassNotFoundException | LinkageError e) {
                // this loader doesn't delegate to its parent, so there is nothing to prepare
                return;
            }
        }
    }
}
