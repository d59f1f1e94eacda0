package dev.postage.agent.startup;

import dev.postage.agent.boot.PostageLoaders;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.util.Map;
import java.util.Set;

/**
 * Defines the classes of the {@code boot} package in {@code java.lang}. There they are visible to every class loader
 * and module, which would not be true on the boot class path.
 */
public final class BootClasses {
    /** In the order in which they are defined, so a superclass comes before its subclasses. */
    private static final BootClass[] ALL = {
        lazy("PostageLock"),
        lazy("PostageSheet"),
        early("PostageMessage"),
        early("PostageKnownLock"),
        early("PostageKnownLocks"),
        early("PostageMeter"),
        early("PostageCriticalSection"),
        early("PostageSharedLocks"),
        lazy("PostageExecution"),
        lazy("PostageSlice"),
        lazy("PostageRequest"),
        early("PostageTest"),
        early("PostageOwned"),
        lazy("PostageOwners"),
        lazy("PostageRequestHooks"),
        early("PostageRequests"),
        lazy("PostageHandler"),
        early("PostageHandlers"),
        lazy("PostageThread"),
        lazy("PostageTreeNode"),
        lazy("PostageTree"),
        lazy("PostagePathBudget"),
        lazy("PostageOverflowPaths"),
        lazy("PostagePathTracker"),
        lazy("PostageHooks"),
        lazy("PostagePages"),
        early("PostageHotSlots"),
        early("PostageBuffers"),
        lazy("PostageAttachingThreads"),
        lazy("PostageThreadTable"),
        lazy("PostageEndedThreads"),
        lazy("PostageThreads"),
        early("PostageInside"),
        lazy("PostageVirtualThreads"),
        lazy("PostageOwnExecutor"),
        lazy("PostageOwnExecutors"),
        lazy("PostageHandoffs"),
        lazy("PostageTimeout"),
        lazy("PostageTimeouts"),
        lazy("PostageEpollWaits"),
        early("PostageTasks"),
        lazy("PostageSuspendCall"),
        lazy("PostageCoroutineSlice"),
        lazy("PostageContinuation"),
        lazy("PostageCoroutines"),
        lazy("PostageClock"),
        lazy("PostageDate"),
        lazy("PostageWaits"),
        lazy("PostageContacts"),
        lazy("PostageThreadSeeds"),
        lazy("PostageAdders"),
        early("PostageAddresses"),
        lazy("PostageIo"),
        lazy("PostageDirectMemory"),
        lazy("PostageAgentOverhead"),
        lazy("PostageDeliveries"),
        early("PostageMessages"),
        early("PostageLoopFinder"),
        early("PostageInvocations"),
        early("PostageSeeds"),
        early("PostageUncounted"),
        early("PostagePaths"),
        lazy("PostageType"),
        lazy("PostageTypes"),
        lazy("PostageItems"),
        lazy("PostageStatement"),
        lazy("PostageOpenStatement"),
        lazy("PostageOpenStatements"),
        lazy("PostageSqlCalls"),
        lazy("PostageSql"),
        lazy("PostageSocket"),
        lazy("PostageSocketTable"),
        lazy("PostageExchanges"),
        early("PostageOrigin"),
        early("PostageWaiter"),
        early("PostageAnswers"),
        lazy("PostageCallMatch"),
        lazy("PostageCallMatcher"),
        lazy("PostageMethodCalls"),
        lazy("PostageLayout"),
        early("PostageMethodRows"),
        early("PostageMethodMeter"),
        early("PostageFastPath"),
        early("PostageMethodLocks"),
        early("PostageMethodCosts"),
        early("PostageScaffolding"),
        early("PostageRepeats"),
        early("PostageReads"),
        early("PostageCounters"),
        early("PostageAllocations"),
        early("PostageNatives"),
        early("PostageCopies"),
        early("PostageIntrinsics"),
        early("PostageJdkHooks"),
        early("PostageAttachedAgents"),
        early("PostageProbes"),
        early("PostageMainLocals"),
        lazy("PostageLoaders")
    };

    private record BootClass(String name, boolean initializedEarly) {}

    private BootClasses() {}

    /** A class that the JVM initialises at its first use. */
    private static BootClass lazy(String name) {
        return new BootClass(name, false);
    }

    /** A class that instrumented code may first call on any thread and at any stack depth, where initialising it can fail. */
    private static BootClass early(String name) {
        return new BootClass(name, true);
    }

    /** Defines the classes. Must be called before any class that refers to them is linked. */
    public static void define(Instrumentation instrumentation) throws IOException, ReflectiveOperationException {
        open(instrumentation, Object.class, "java.lang");
        open(instrumentation, Object.class, "jdk.internal.misc");
        MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(Object.class, MethodHandles.lookup());
        Class<?>[] defined = new Class<?>[ALL.length];
        for (int i = 0; i < ALL.length; i++) {
            defined[i] = lookup.defineClass(classFile(ALL[i].name()));
        }
        for (BootClass type : ALL) {
            if (type.initializedEarly()) {
                Class.forName("java.lang." + type.name(), true, null);
            }
        }
        PostageLoaders.register(defined);
    }

    private static byte[] classFile(String name) throws IOException {
        try (InputStream in = BootClasses.class.getResourceAsStream("/java/lang/" + name + ".class")) {
            if (in == null) {
                throw new IOException("java/lang/" + name + ".class is missing from the agent's jar");
            }
            return in.readAllBytes();
        }
    }

    /** The simple names of all boot classes. */
    public static String[] names() {
        String[] names = new String[ALL.length];
        for (int i = 0; i < ALL.length; i++) {
            names[i] = ALL[i].name();
        }
        return names;
    }

    /** Opens a package of the module of {@code any} to the agent. */
    public static void open(Instrumentation instrumentation, Class<?> any, String packageName) {
        instrumentation.redefineModule(
                any.getModule(),
                Set.of(),
                Map.of(),
                Map.of(packageName, Set.of(BootClasses.class.getModule())),
                Set.of(),
                Map.of());
    }
}
