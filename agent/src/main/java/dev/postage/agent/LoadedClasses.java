package dev.postage.agent;

import dev.postage.agent.cache.StartupClasses;
import dev.postage.agent.collect.classes.CoverageLog;
import dev.postage.agent.collect.process.OtherAgents;
import dev.postage.agent.library.JdkRelease;
import dev.postage.agent.runtime.CountingTransformer;
import dev.postage.agent.startup.AgentClassGuard;
import dev.postage.agent.startup.OtherAgentLoaders;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.util.ArrayList;
import java.util.List;
import jdk.internal.misc.VM;

/**
 * Instruments the classes that the JVM has loaded before the agent starts.
 *
 * <p>The method handle code and the lambdas that the JVM created before the agent started are generated again, so that
 * they are counted too.
 */
final class LoadedClasses {

    private LoadedClasses() {}

    /**
     * Adds the transformer and applies it to these classes. The JVM does not call a transformer for classes that it loads
     * while transforming. So a warm-up loads most of what the instrumenter needs, and a second round catches the rest.
     */
    static void instrument(
            Instrumentation instrumentation,
            CountingTransformer transformer,
            CoverageLog coverage,
            StartupClasses startup,
            List<String> jacoco)
            throws ReflectiveOperationException, IOException {
        if (OtherAgents.javaAgentIn(VM.getRuntimeArguments())) {
            if (!startup.all().isEmpty()) {
                throw new IOException(
                        "other agents need the JDK's original classes. Remove the jar of startup classes from --patch-module");
            }
            // JaCoCo is not shown the agent's classes
            List<String> others = new ArrayList<>(List.of(VM.getRuntimeArguments()));
            others.removeAll(jacoco);
            if (OtherAgents.javaAgentIn(others.toArray(new String[0]))) {
                AgentClassGuard.loadAll();
            }
        }
        transformer.warmUp();
        loadTreeBins();
        for (Class<?> type : instrumentation.getAllLoadedClasses()) {
            if (type.isHidden()) {
                coverage.hiddenBefore();
            } else if (type.getClassLoader() == null) {
                transformer.adopt(type);
            }
        }
        OtherAgentLoaders.resolveCounters(instrumentation.getAllLoadedClasses());
        instrumentation.addTransformer(transformer, true);
        for (int round = 0; round < 2; round++) {
            List<Class<?>> loaded = new ArrayList<>();
            for (Class<?> type : instrumentation.getAllLoadedClasses()) {
                if (!type.isHidden() && instrumentation.isModifiableClass(type) && !transformer.accountsFor(type)) {
                    loaded.add(type);
                }
            }
            // the first round always includes Object, and so also drops what reflection has cached for any class
            retransform(instrumentation, loaded);
            startup.switchOn();
        }
    }

    /**
     * The JDK records each transformed module in a hash table. With colliding hash codes, as under {@code
     * -XX:hashCode=2}, JDK 27 would need these classes there while it is still loading them. On older releases, loading
     * them early would change costs.
     */
    private static void loadTreeBins() throws ClassNotFoundException {
        if (JdkRelease.running() >= 27) {
            Class.forName("java.util.concurrent.ConcurrentHashMap$TreeNode", false, null);
            Class.forName("java.util.concurrent.ConcurrentHashMap$TreeBin", false, null);
        }
    }

    static void retransform(Instrumentation instrumentation, List<Class<?>> loaded)
            throws ReflectiveOperationException {
        try {
            instrumentation.retransformClasses(loaded.toArray(new Class<?>[0]));
        } catch (UnmodifiableClassException e) {
            throw new ReflectiveOperationException("a JDK class could not be retransformed", e);
        }
    }
}
