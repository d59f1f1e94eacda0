package dev.postage.agent.instrument.plan;

import dev.postage.agent.instrument.classfile.Descriptors;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Recognises the few methods, nearly all in the JDK, in which the agent does more than count, and emits their
 * callbacks.
 */
public final class JdkHooks {
    private static final String HOOKS = "dev/postage/agent/boot/PostageJdkHooks";
    private static final String LOADERS = "dev/postage/agent/boot/PostageLoaders";

    private static final String DEFINE_HIDDEN =
            "(Ljava/lang/ClassLoader;Ljava/lang/Class;Ljava/lang/String;[BLjava/security/ProtectionDomain;ZILjava/lang/Object;)Ljava/lang/Class;";

    private static final String FILTER_METHODS =
            "(Ljava/lang/Class;[Ljava/lang/reflect/Method;)[Ljava/lang/reflect/Method;";

    private static final String CHECK_PACKAGE = "(Ljava/lang/Class;Ljava/security/ProtectionDomain;)V";

    private JdkHooks() {}

    /**
     * Whether the method is {@code JavaLangAccess.defineClass}, through which lambdas, method handles and string
     * concatenation define hidden classes, which the VM shows to no transformer.
     */
    static boolean definesHidden(String className, String name, String descriptor) {
        return className.startsWith("java/lang/System$")
                && name.equals("defineClass")
                && descriptor.equals(DEFINE_HIDDEN);
    }

    /** Stack: unchanged; the bytes in the method's fourth parameter are instrumented, if they are a hidden class. */
    static void instrumentHidden(MethodVisitor mv) {
        mv.visitVarInsn(Opcodes.ALOAD, 1); // loader
        mv.visitVarInsn(Opcodes.ALOAD, 2); // loader, lookup class
        mv.visitVarInsn(Opcodes.ALOAD, 3); // loader, lookup class, name
        mv.visitVarInsn(Opcodes.ALOAD, 4); // loader, lookup class, name, bytes
        mv.visitVarInsn(Opcodes.ILOAD, 7); // loader, lookup class, name, bytes, flags
        CounterCalls.call(
                mv,
                HOOKS,
                "instrumentHidden",
                "(Ljava/lang/ClassLoader;Ljava/lang/Class;Ljava/lang/String;[BI)[B"); // bytes
        mv.visitVarInsn(Opcodes.ASTORE, 4); // (empty)
    }

    /** Whether the method is the one through which all of a class's methods pass from the JVM to reflection. */
    static boolean filtersMethods(String className, String name, String descriptor) {
        return className.equals("jdk/internal/reflect/Reflection")
                && name.equals("filterMethods")
                && descriptor.equals(FILTER_METHODS);
    }

    /** Stack: unchanged; the array in the method's second parameter is ordered. */
    static void orderMethods(MethodVisitor mv) {
        mv.visitVarInsn(Opcodes.ALOAD, 1); // methods
        CounterCalls.call(mv, HOOKS, "sortMethods", "([Ljava/lang/Object;)V"); // (empty)
    }

    /** Whether the method may be {@code ClassLoader.loadClass(String)}, which the JVM calls to resolve a class. */
    static boolean loadsClass(int access, String name, String descriptor) {
        return name.equals("loadClass")
                && descriptor.equals("(Ljava/lang/String;)Ljava/lang/Class;")
                && (access & Opcodes.ACC_STATIC) == 0;
    }

    /** Stack: unchanged. Returns early with the boot class, if one was asked for. */
    static void answerForLoader(MethodVisitor mv, CounterCalls.EntryFrame frames) {
        returnCounters(mv, frames, "Ljava/lang/String;", Opcodes.ARETURN);
    }

    /**
     * Whether the method is the security manager's check of package access, which the JVM calls for each resolved
     * class. It is gone since JDK 24.
     */
    static boolean checksPackage(String className, String name, String descriptor) {
        return className.equals("java/lang/ClassLoader")
                && name.equals("checkPackageAccess")
                && descriptor.equals(CHECK_PACKAGE);
    }

    /** Stack: unchanged. Returns early for a boot class, so that the security manager never sees it. */
    static void allowCounters(MethodVisitor mv, CounterCalls.EntryFrame frames) {
        returnCounters(mv, frames, "Ljava/lang/Class;", Opcodes.RETURN);
    }

    /** Stack: unchanged. Returns early if the first parameter is a boot class or the name of one. */
    private static void returnCounters(MethodVisitor mv, CounterCalls.EntryFrame frames, String asked, int returning) {
        Label other = new Label();
        mv.visitVarInsn(Opcodes.ALOAD, 1); // asked
        mv.visitMethodInsn(
                Opcodes.INVOKESTATIC, LOADERS, "counters", "(" + asked + ")Ljava/lang/Class;", false); // class
        mv.visitInsn(Opcodes.DUP); // class, class
        mv.visitJumpInsn(Opcodes.IFNULL, other); // class
        mv.visitInsn(returning);
        mv.visitLabel(other);
        frames.emit(mv, "java/lang/Class"); // null
        mv.visitInsn(Opcodes.POP); // (empty)
    }

    /**
     * Whether the method makes a transformed module read the agents' modules. It runs once per module, and only with an
     * agent.
     */
    public static boolean followsAgent(String className, String name, String descriptor) {
        return className.equals("jdk/internal/module/Modules")
                && name.equals("transformedByAgent")
                && descriptor.equals("(Ljava/lang/Module;)V");
    }

    /**
     * Whether the method is the loop that frees collected direct buffers. Up to JDK 25 the reference handler does that,
     * which reports leave out by its name. This loop's thread has no name of its own.
     */
    public static boolean freesBuffers(String className, String name) {
        return className.equals("java/nio/BufferCleaner$CleaningRunnable") && name.equals("run");
    }

    /** Whether the method is the {@code Thread} constructor that all others call with the requested stack size. */
    static boolean makesThread(String className, int access, String name, String descriptor) {
        return className.equals("java/lang/Thread")
                && name.equals("<init>")
                && (access & Opcodes.ACC_PUBLIC) == 0
                && Descriptors.shape(true, descriptor).contains("J");
    }

    /** Stack: unchanged. Scales the stack size, the constructor's {@code long} parameter, for instrumented code. */
    static void enlargeStack(MethodVisitor mv, String descriptor) {
        int size = 1;
        for (Type parameter : Type.getArgumentTypes(descriptor)) {
            if (parameter.getSort() == Type.LONG) {
                break;
            }
            size += parameter.getSize();
        }
        mv.visitVarInsn(Opcodes.LLOAD, size); // size
        CounterCalls.call(mv, HOOKS, "stackSize", "(J)J"); // size
        mv.visitVarInsn(Opcodes.LSTORE, size); // (empty)
    }

    /** Stack: unchanged. Reports the file or the entry of a jar, if the method is one of those that open them. */
    static void reportOpening(MethodVisitor mv, String className, String name, String descriptor) {
        if (!name.equals("open") && !name.equals("CreateFile") && !name.equals("getInputStream")) {
            return;
        }
        String method = className + "." + name + descriptor;
        boolean isStatic = method.startsWith("sun/nio/fs/UnixNativeDispatcher.open(Lsun/nio/fs/UnixPath;")
                || method.startsWith("sun/nio/fs/WindowsNativeDispatcher.CreateFile(Ljava/lang/String;");
        if (isStatic
                || method.startsWith("java/io/FileInputStream.open(Ljava/lang/String;")
                || method.startsWith("java/io/RandomAccessFile.open(Ljava/lang/String;")
                || method.startsWith("java/util/zip/ZipFile.getInputStream(Ljava/util/zip/ZipEntry;")) {
            mv.visitVarInsn(Opcodes.ALOAD, 0); // opener
            mv.visitVarInsn(Opcodes.ALOAD, isStatic ? 0 : 1); // opener, file
            CounterCalls.call(mv, HOOKS, "opens", "(Ljava/lang/Object;Ljava/lang/Object;)V"); // (empty)
        }
    }

    /** Stack: unchanged. Reports the queue and the reference, if the method is the one that enqueues it. */
    static void reportEnqueuing(MethodVisitor mv, String className, String name) {
        if (name.equals("enqueue") && className.equals("java/lang/ref/ReferenceQueue")) {
            mv.visitVarInsn(Opcodes.ALOAD, 0); // queue
            mv.visitVarInsn(Opcodes.ALOAD, 1); // queue, reference
            CounterCalls.call(mv, HOOKS, "enqueues", "(Ljava/lang/Object;Ljava/lang/Object;)V"); // (empty)
        }
    }

    /** Whether the method constructs an exception that an instruction may raise, as a null pointer does. */
    static boolean mayBeThrownByJvm(String className, String name) {
        return name.equals("<init>")
                && className.startsWith("java/lang/")
                && (className.endsWith("Exception") || className.endsWith("Error"));
    }

    /** Whether the method is the last one that the JVM calls on a thread. */
    static boolean endsThread(String className, String name, String descriptor) {
        return className.equals("java/lang/Thread") && name.equals("exit") && descriptor.equals("()V");
    }

    /** Stack: unchanged; collects the counters of the current thread, which is ending. */
    static void threadEnds(MethodVisitor mv) {
        CounterCalls.call(mv, HOOKS, "threadEnds", "()V");
    }

    /** Whether the method is the one a carrier calls for a virtual thread that has ended, from JDK 21 on. */
    static boolean clearsReferences(String className, String name, String descriptor) {
        return className.equals("java/lang/Thread") && name.equals("clearReferences") && descriptor.equals("()V");
    }

    /** Stack: unchanged; collects the counters of the virtual thread {@code this}. */
    static void takeOverCounters(MethodVisitor mv) {
        mv.visitVarInsn(Opcodes.ALOAD, 0); // thread
        CounterCalls.call(mv, HOOKS, "referencesCleared", "(Ljava/lang/Thread;)V"); // (empty)
    }
}
