package dev.postage.agent.collect.names;

import dev.postage.agent.library.NativeIo;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.MetricSite;
import java.util.Optional;

/**
 * Sorts native calls and monitors into the kinds of work that the estimate of time has prices for. It runs at exit, and only for
 * the call sites that were reached.
 */
final class NativeWork {
    private static final String UNSAFE = "jdk.internal.misc.Unsafe";

    private NativeWork() {}

    /**
     * The kind of work that the events at a site represent; empty if there is none, or if their own metric has a price.
     *
     * @param callerClass binary name of the class that has the site
     * @param caller name of the method that has it
     */
    static Optional<BuiltInMetric> at(MetricSite site, String callerClass, String caller) {
        if (site.metric() == BuiltInMetric.LOCKS.number() && site.item().equals("synchronized")) {
            // other locks are made of atomic operations, which are native calls
            return Optional.of(BuiltInMetric.WORK_MONITOR);
        }
        if (site.metric() != BuiltInMetric.NATIVE_CALLS.number()) {
            return Optional.empty();
        }
        int separator = site.item().indexOf('#');
        String owner = site.item().substring(0, Math.max(0, separator));
        String name = site.item().substring(separator + 1);
        return Optional.of(
                owner.equals(UNSAFE) ? ofUnsafe(name, callerClass.equals(UNSAFE) ? caller : "") : of(owner, name));
    }

    /** @param wrapper the method of {@code Unsafe} that makes the call; empty for any other caller */
    private static BuiltInMetric ofUnsafe(String name, String wrapper) {
        if (name.startsWith("compareAnd")) {
            return BuiltInMetric.WORK_ATOMIC;
        }
        if (name.equals("fullFence") || (name.startsWith("put") && name.endsWith("Volatile"))) {
            // the JIT replaces the weaker operations that fall back on these, and they need no fence on common
            // processors
            boolean weaker = wrapper.endsWith("Release") || wrapper.endsWith("Opaque") || wrapper.endsWith("Fence");
            return weaker ? BuiltInMetric.WORK_INTRINSIC_CALL : BuiltInMetric.WORK_ATOMIC;
        }
        if (name.startsWith("get")
                || name.startsWith("put")
                || name.endsWith("Fence")
                || name.equals("allocateInstance")) {
            return BuiltInMetric.WORK_INTRINSIC_CALL;
        }
        return switch (name) {
            case "copyMemory0" -> BuiltInMetric.WORK_STUB_CALL;
            case "park", "unpark" -> BuiltInMetric.WORK_PARK;
            case "allocateMemory0",
                    "reallocateMemory0",
                    "freeMemory0",
                    "setMemory0",
                    "copySwapMemory0",
                    "shouldBeInitialized0",
                    "ensureClassInitialized0",
                    "objectFieldOffset0",
                    "objectFieldOffset1",
                    "knownObjectFieldOffset0",
                    "throwException" -> BuiltInMetric.WORK_VM_CALL;
            default -> BuiltInMetric.WORK_UNPRICED;
        };
    }

    private static BuiltInMetric of(String owner, String name) {
        return switch (owner) {
            case "java.lang.Object",
                    "java.lang.System",
                    "java.lang.Class",
                    "java.lang.Thread",
                    "java.lang.String",
                    "java.lang.Throwable",
                    "java.lang.Runtime",
                    "java.lang.ref.Reference",
                    "java.lang.ref.PhantomReference",
                    "java.lang.reflect.Array",
                    "java.security.AccessController",
                    "jdk.internal.misc.VM",
                    "jdk.internal.reflect.Reflection",
                    "jdk.internal.vm.Continuation" -> ofRuntime(name);
            case "java.lang.Float", "java.lang.Double" -> BuiltInMetric.WORK_INTRINSIC_CALL;
            case "java.lang.StrictMath" ->
                name.equals("sqrt") ? BuiltInMetric.WORK_INTRINSIC_CALL : BuiltInMetric.WORK_MATH;
            case "java.util.zip.CRC32", "java.util.zip.Adler32" -> BuiltInMetric.WORK_STUB_CALL;
            case "java.util.zip.Deflater" ->
                name.equals("init") || name.equals("reset")
                        ? BuiltInMetric.WORK_DEFLATE_RESET
                        : BuiltInMetric.WORK_VM_CALL;
            case "java.util.zip.Inflater", "sun.nio.ch.NativeThread" -> BuiltInMetric.WORK_VM_CALL;
            default -> isSystemCall(owner) ? BuiltInMetric.WORK_SYSTEM_CALL : BuiltInMetric.WORK_UNPRICED;
        };
    }

    private static BuiltInMetric ofRuntime(String name) {
        return switch (name) {
            case "getClass",
                    "hashCode",
                    "identityHashCode",
                    "currentThread",
                    "currentCarrierThread",
                    "scopedValueCache",
                    "setScopedValueCache",
                    "ensureMaterializedForStackWalk",
                    "isInstance",
                    "isAssignableFrom",
                    "isArray",
                    "isInterface",
                    "isPrimitive",
                    "isHidden",
                    "getModifiers",
                    "getSuperclass",
                    "getCallerClass",
                    "getClassAccessFlags",
                    "refersTo0",
                    "get0",
                    "getLength",
                    "newArray",
                    "pin",
                    "unpin" -> BuiltInMetric.WORK_INTRINSIC_CALL;
            case "arraycopy", "clone", "notify", "notifyAll" -> BuiltInMetric.WORK_STUB_CALL;
            case "nanoTime", "currentTimeMillis", "getNanoTimeAdjustment" -> BuiltInMetric.WORK_CLOCK;
            case "wait", "wait0", "sleep", "sleep0", "sleepNanos0" -> BuiltInMetric.WORK_PARK;
            case "yield", "yield0", "availableProcessors", "start0", "interrupt0", "setNativeName", "setPriority0" ->
                BuiltInMetric.WORK_SYSTEM_CALL;
            case "intern",
                    "clearInterruptEvent",
                    "holdsLock",
                    "isAlive",
                    "fillInStackTrace",
                    "clear0",
                    "get",
                    "set",
                    "multiNewArray",
                    "forName0",
                    "getDeclaringClass0",
                    "getEnclosingMethod0",
                    "getSimpleBinaryName0",
                    "getProtectionDomain0",
                    "isRecord0",
                    "areNestMates",
                    "initClassName",
                    "freeMemory",
                    "totalMemory",
                    "maxMemory",
                    "getStackAccessControlContext",
                    "getInheritedAccessControlContext",
                    "getProtectionDomain" -> BuiltInMetric.WORK_VM_CALL;
            default -> BuiltInMetric.WORK_UNPRICED;
        };
    }

    /** Whether the natives of a class are thin wrappers of system calls. */
    private static boolean isSystemCall(String owner) {
        return owner.startsWith("sun.nio.ch.")
                || owner.startsWith("sun.nio.fs.")
                || owner.startsWith("java.io.File")
                || owner.equals("java.io.RandomAccessFile")
                || owner.equals("java.io.UnixFileSystem")
                || NativeIo.isTransport(owner.replace('.', '/'));
    }
}
