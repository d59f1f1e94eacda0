package dev.postage.agent;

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
final class BootClasses {
    /** Simple names, in the order in which the classes are defined. */
    static final String[] NAMES = {
        "PostageLock",
        "PostageSheet",
        "PostageMessage",
        "PostageKnownLock",
        "PostageKnownLocks",
        "PostageMeter",
        "PostageCriticalSection",
        "PostageSharedLocks",
        "PostageExecution",
        "PostageSlice",
        "PostageRequest",
        "PostageTest",
        "PostageOwned",
        "PostageOwners",
        "PostageRequestHooks",
        "PostageRequests",
        "PostageHandler",
        "PostageHandlers",
        "PostageThread",
        "PostageTreeNode",
        "PostageTree",
        "PostagePathBudget",
        "PostageOverflowPaths",
        "PostagePathTracker",
        "PostageHooks",
        "PostagePages",
        "PostageHotSlots",
        "PostageBuffers",
        "PostageAttachingThreads",
        "PostageThreadTable",
        "PostageEndedThreads",
        "PostageThreads",
        "PostageInside",
        "PostageVirtualThreads",
        "PostageOwnExecutor",
        "PostageOwnExecutors",
        "PostageHandoffs",
        "PostageTimeout",
        "PostageTimeouts",
        "PostageEpollWaits",
        "PostageTasks",
        "PostageSuspendCall",
        "PostageCoroutineSlice",
        "PostageContinuation",
        "PostageCoroutines",
        "PostageClock",
        "PostageDate",
        "PostageWaits",
        "PostageContacts",
        "PostageThreadSeeds",
        "PostageAdders",
        "PostageIo",
        "PostageDirectMemory",
        "PostageAgentOverhead",
        "PostageDeliveries",
        "PostageInvocations",
        "PostagePaths",
        "PostageType",
        "PostageTypes",
        "PostageItems",
        "PostageStatement",
        "PostageOpenStatement",
        "PostageOpenStatements",
        "PostageSqlCalls",
        "PostageSql",
        "PostageSocket",
        "PostageSocketTable",
        "PostageExchanges",
        "PostageOrigin",
        "PostageWaiter",
        "PostageAnswers",
        "PostageCallMatch",
        "PostageCallMatcher",
        "PostageMethodCalls",
        "PostageLayout",
        "PostageCounters",
        "PostageAllocations",
        "PostageNatives",
        "PostageCopies",
        "PostageIntrinsics",
        "PostageJdkHooks",
        "PostageAttachedAgents",
        "PostageMainLocals",
        "PostageLoaders"
    };

    /** Instrumented code may first call these on any thread and at any stack depth, where initialising a class can fail. */
    private static final String[] INITIALIZED_EARLY = {
        "PostageHotSlots",
        "PostageBuffers",
        "PostageCounters",
        "PostageMessage",
        "PostageKnownLock",
        "PostageKnownLocks",
        "PostageMeter",
        "PostageCriticalSection",
        "PostageSharedLocks",
        "PostageInvocations",
        "PostageRequests",
        "PostageHandlers",
        "PostageTest",
        "PostageOrigin",
        "PostageWaiter",
        "PostageAnswers",
        "PostageAllocations",
        "PostageNatives",
        "PostageCopies",
        "PostageIntrinsics",
        "PostagePaths",
        "PostageJdkHooks",
        "PostageAttachedAgents"
    };

    private BootClasses() {}

    /** Defines the classes. Must be called before any class that refers to them is linked. */
    static void define(Instrumentation instrumentation) throws IOException, ReflectiveOperationException {
        open(instrumentation, Object.class, "java.lang");
        open(instrumentation, Object.class, "jdk.internal.misc");
        MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(Object.class, MethodHandles.lookup());
        for (String name : NAMES) {
            try (InputStream in = BootClasses.class.getResourceAsStream("/java/lang/" + name + ".class")) {
                if (in == null) {
                    throw new IOException("java/lang/" + name + ".class is missing from the agent's jar");
                }
                lookup.defineClass(in.readAllBytes());
            }
        }
        for (String name : INITIALIZED_EARLY) {
            Class.forName("java.lang." + name, true, null);
        }
    }

    /** Opens a package of the module of {@code any} to the agent. */
    static void open(Instrumentation instrumentation, Class<?> any, String packageName) {
        instrumentation.redefineModule(
                any.getModule(),
                Set.of(),
                Map.of(),
                Map.of(packageName, Set.of(BootClasses.class.getModule())),
                Set.of(),
                Map.of());
    }
}
