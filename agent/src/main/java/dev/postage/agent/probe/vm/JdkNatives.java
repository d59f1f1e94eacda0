package dev.postage.agent.probe.vm;

import dev.postage.agent.library.JniLibraries;
import dev.postage.agent.library.LiteralMap;
import dev.postage.agent.library.Literals;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The native methods of the JDK that other classes call. A few hot ones are native in every release and are counted
 * without a check. For the others this is only a list of suspects: the loaded class decides, so the list need not say
 * in which release a method is native. {@code JdkNativesTest} compares it with the real JDKs.
 */
final class JdkNatives {
    static final String OBJECT = "java/lang/Object";
    static final String THREAD = "java/lang/Thread";
    static final String METHOD_HANDLE = "java/lang/invoke/MethodHandle";
    static final String UNSAFE = "jdk/internal/misc/Unsafe";

    private static final String FILE_SYSTEM =
            File.separatorChar == '/' ? "java/io/UnixFileSystem" : "java/io/WinNTFileSystem";

    /** In these packages, calls are too frequent to check them all, so only the listed methods are suspects. */
    private static final List<String> LISTED_PACKAGES = new ArrayList<>(List.of("java/", "javax/", "jdk/internal/"));

    private static final String[] UNSAFE_TYPES = {
        "Boolean", "Byte", "Char", "Short", "Int", "Long", "Float", "Double", "Reference"
    };

    private static final Set<String> ALL_METHODS = Set.of();
    private static final LiteralMap<Set<String>> SUSPECTS = new LiteralMap<>();
    private static final LiteralMap<String> ALIASES = new LiteralMap<>();
    private static final Set<String> UNSAFE_ACCESSORS = unsafeAccessors();

    static {
        list("java/io/Console", "echo", "istty");
        list("java/io/FileDescriptor", "sync");
        list("java/io/RandomAccessFile", "getFilePointer", "length", "setLength");
        list(
                "java/lang/Class",
                "getConstantPool",
                "getModifiers",
                "getPrimitiveClass",
                "getRawAnnotations",
                "getRawTypeAnnotations",
                "getSigners",
                "getSuperclass",
                "isArray",
                "isAssignableFrom",
                "isHidden",
                "isInstance",
                "isInterface",
                "isPrimitive",
                "setSigners");
        list("java/lang/ClassLoader", "defineClass0", "defineClass1", "defineClass2");
        list(OBJECT, "clone", "hashCode", "wait");
        list("java/lang/SecurityManager", "getClassContext");
        list("java/lang/String", "intern");
        list("java/lang/System", "mapLibraryName");
        list(
                THREAD,
                "currentCarrierThread",
                "ensureMaterializedForStackWalk",
                "findScopedValueBindings",
                "getNextThreadIdOffset",
                "holdsLock",
                "scopedValueCache",
                "setCurrentThread",
                "setScopedValueCache",
                "sleep",
                "yield");
        list(
                "java/lang/VirtualThread",
                "notifyJvmtiEnd",
                "notifyJvmtiStart",
                "endFirstTransition",
                "startFinalTransition");
        list("java/lang/reflect/Executable", "getTypeAnnotationBytes0");
        list("java/security/AccessController", "getInheritedAccessControlContext");
        list("java/util/zip/Deflater", "end");
        list("java/util/zip/Inflater", "end");
        list("jdk/internal/misc/ScopedMemoryAccess", "closeScope0");
        list(
                UNSAFE,
                "allocateInstance",
                "defineClass0",
                "fullFence",
                "getUncompressedObject",
                "loadFence",
                "park",
                "storeFence",
                "throwException",
                "unpark");
        list("jdk/internal/reflect/Reflection", "areNestMates", "getCallerClass", "getClassAccessFlags");
        list("jdk/internal/vm/vector/VectorSupport", "getCPUFeatures", "getMaxLaneCount");
        listWhole(
                FILE_SYSTEM,
                "java/lang/ProcessHandleImpl",
                "java/lang/Runtime",
                "java/lang/Shutdown",
                "java/lang/StrictMath",
                "java/lang/invoke/MethodHandleNatives",
                "java/lang/reflect/Array",
                "java/net/InetAddressImpl",
                "java/net/InetAddressImplFactory",
                "java/util/prefs/FileSystemPreferences",
                "jdk/internal/foreign/abi/UpcallLinker",
                "jdk/internal/foreign/abi/fallback/LibFallback",
                "jdk/internal/io/JdkConsoleImpl",
                "jdk/internal/jimage/NativeImageBuffer",
                "jdk/internal/loader/NativeLibraries",
                "jdk/internal/loader/NativeLibrary",
                "jdk/internal/loader/RawNativeLibraries",
                "jdk/internal/misc/CDS",
                "jdk/internal/misc/VM",
                "jdk/internal/perf/Perf",
                "jdk/internal/vm/VMSupport",
                "jdk/jfr/internal/JVM",
                "sun/management/GarbageCollectorImpl",
                "sun/management/VMManagementImpl");
        // native implementations that are called through an abstract type
        alias("java/io/FileSystem", FILE_SYSTEM);
        alias("java/lang/management/GarbageCollectorMXBean", "sun/management/GarbageCollectorImpl");
        alias("com/sun/management/GarbageCollectorMXBean", "sun/management/GarbageCollectorImpl");
        alias("java/net/Inet4AddressImpl", "java/net/InetAddressImpl");
        alias("java/net/Inet6AddressImpl", "java/net/InetAddressImpl");
        alias("sun/management/VMManagement", "sun/management/VMManagementImpl");
        LISTED_PACKAGES.addAll(JniLibraries.PACKAGES_WITHOUT_NATIVES);
        for (Map.Entry<String, String> type : JniLibraries.IMPLEMENTATIONS.entrySet()) {
            alias(type.getKey(), type.getValue());
            listWhole(type.getValue());
        }
    }

    private JdkNatives() {}

    private static void list(String owner, String... methods) {
        String[] copies = new String[methods.length];
        for (int i = 0; i < copies.length; i++) {
            copies[i] = Literals.copy(methods[i]);
        }
        SUSPECTS.put(owner, Set.of(copies));
    }

    private static void listWhole(String... owners) {
        for (String owner : owners) {
            SUSPECTS.put(owner, ALL_METHODS);
        }
    }

    private static void alias(String type, String implementation) {
        // the result of canonical is looked up in turn
        ALIASES.put(type, Literals.copy(implementation));
    }

    private static Set<String> unsafeAccessors() {
        String[] names = new String[4 * UNSAFE_TYPES.length];
        int count = 0;
        for (String type : UNSAFE_TYPES) {
            names[count++] = "get" + type;
            names[count++] = "put" + type;
            names[count++] = "get" + type + "Volatile";
            names[count++] = "put" + type + "Volatile";
        }
        return Set.of(names);
    }

    /** The one name under which an abstract type and its native implementation are known. */
    static String canonical(String owner) {
        return ALIASES.getOrDefault(owner, owner);
    }

    /** Whether the method is native in every release that has it, and cannot be overridden. */
    static boolean isAlwaysNative(String owner, String name, String descriptor) {
        return switch (owner) {
            case OBJECT -> isFinalInObject(name, descriptor) && !name.equals("wait");
            case "java/lang/System" ->
                switch (name) {
                    case "arraycopy", "currentTimeMillis", "identityHashCode", "nanoTime" -> true;
                    default -> false;
                };
            case THREAD -> name.equals("currentThread");
            case "java/lang/Float" -> name.equals("floatToRawIntBits") || name.equals("intBitsToFloat");
            case "java/lang/Double" -> name.equals("doubleToRawLongBits") || name.equals("longBitsToDouble");
            // the JVM shows this class to no agent
            case "jdk/internal/vm/Continuation" -> name.equals("pin") || name.equals("unpin");
            case UNSAFE -> isUnsafeAccess(name, descriptor);
            default -> false;
        };
    }

    private static boolean isUnsafeAccess(String name, String descriptor) {
        return switch (name) {
            case "compareAndSetInt",
                    "compareAndSetLong",
                    "compareAndSetReference",
                    "compareAndExchangeInt",
                    "compareAndExchangeLong",
                    "compareAndExchangeReference" -> true;
            default -> UNSAFE_ACCESSORS.contains(name) && descriptor.startsWith("(Ljava/lang/Object;J");
        };
    }

    /** Whether an instance method is one of {@code Object}'s final natives, whichever class a call names. */
    static boolean isFinalInObject(String name, String descriptor) {
        return switch (name) {
            case "getClass" -> descriptor.equals("()Ljava/lang/Class;");
            case "notify", "notifyAll" -> descriptor.equals("()V");
            case "wait" -> descriptor.equals("(J)V");
            default -> false;
        };
    }

    /** Whether a static method looks like a public native of {@code Thread}, which its subclasses inherit. */
    static boolean resemblesThreadNative(String name, String descriptor) {
        return switch (name) {
            case "currentThread" -> descriptor.equals("()Ljava/lang/Thread;");
            case "holdsLock" -> descriptor.equals("(Ljava/lang/Object;)Z");
            case "sleep" -> descriptor.equals("(J)V");
            case "yield" -> descriptor.equals("()V");
            default -> false;
        };
    }

    /**
     * Whether calls of a method from other classes are checked at run time.
     *
     * @param owner a {@linkplain #canonical canonical} name
     * @param bound whether the call cannot be dispatched to another class if the method is native
     */
    static boolean isSuspect(String owner, String name, boolean bound) {
        Set<String> listed = SUSPECTS.get(owner);
        if (listed != null) {
            return listed.isEmpty() ? !name.equals("<init>") : listed.contains(name);
        }
        // names with a dollar sign are those of lambdas and other methods that compilers generate
        return bound && !inListedPackage(owner) && name.indexOf('$') < 0;
    }

    private static boolean inListedPackage(String owner) {
        for (int i = 0; i < LISTED_PACKAGES.size(); i++) {
            if (owner.startsWith(LISTED_PACKAGES.get(i))) {
                return true;
            }
        }
        return false;
    }

    /** Whether the class's natives are signature-polymorphic: the JVM links their calls to other methods. */
    static boolean isPolymorphic(String owner) {
        return owner.equals(METHOD_HANDLE) || owner.equals("java/lang/invoke/VarHandle");
    }
}
