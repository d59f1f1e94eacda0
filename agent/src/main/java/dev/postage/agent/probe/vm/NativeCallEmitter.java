package dev.postage.agent.probe.vm;

import static dev.postage.agent.probe.vm.JdkNatives.OBJECT;
import static dev.postage.agent.probe.vm.LoadedNatives.item;
import static dev.postage.agent.sites.BuiltInMetric.NATIVE_CALLS;

import dev.postage.agent.instrument.classfile.DeclaredMethods;
import dev.postage.agent.instrument.classfile.DeclaredMethods.Method;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.ProbedClass;
import java.util.List;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Counts the native calls that one class makes. The class file shows that a call is native only for the class's own
 * methods and for a few of the JDK. Other calls that may be native get a check at run time.
 */
final class NativeCallEmitter implements MetricEmitter {
    /** The item for calls whose target is only known as an object. */
    private static final String INDIRECT = "(through reflection or a method handle)";

    private static final String NATIVES = "dev/postage/agent/boot/PostageNatives";
    private static final String HANDLE_CONSTRUCTOR =
            "(Ljava/lang/invoke/MethodType;Ljava/lang/invoke/LambdaForm;Ljava/lang/invoke/MemberName;";

    /** The local variable of that constructor's {@code MemberName}. */
    private static final int MEMBER = 3;

    /** Where a class file has its major version. */
    private static final int VERSION = 6;

    private final String className;
    private final String canonicalName;
    private final String superName;
    private final int version;
    private final DeclaredMethods methods;
    private final List<Method> natives;

    NativeCallEmitter(ProbedClass type) {
        this.className = type.name();
        this.canonicalName = JdkNatives.canonical(className);
        this.superName = type.reader().getSuperName();
        this.version = type.reader().readUnsignedShort(VERSION);
        this.methods = new DeclaredMethods(type.reader());
        this.natives = methods.natives();
    }

    @Override
    public void onEntry(MetricCode code) {
        if (className.equals("java/lang/invoke/DirectMethodHandle")
                && code.name().equals("<init>")
                && code.descriptor().startsWith(HANDLE_CONSTRUCTOR)) {
            code.visitor().visitVarInsn(Opcodes.ALOAD, MEMBER); // member
            invoke(code, "handleCreated", "(Ljava/lang/Object;)V"); // (empty)
        }
    }

    @Override
    public void beforeCall(MetricCode code, Call call) {
        boolean isStatic = call.opcode() == Opcodes.INVOKESTATIC;
        if (!isStatic && JdkNatives.isFinalInObject(call.name(), call.descriptor())) {
            beforeFinalInObject(code, call);
        } else if (!isStatic && isOverridable(call.name(), call.descriptor())) {
            beforeOverridable(code, call);
        } else if (JdkNatives.isPolymorphic(call.owner())) {
            beforeLinking(code, call);
        } else if (call.owner().equals(className)) {
            beforeOwn(code, call);
        } else if (JdkNatives.isAlwaysNative(call.owner(), call.name(), call.descriptor())) {
            code.increment(NATIVE_CALLS, item(call.owner(), call.name()));
        } else if (isStatic || !call.name().equals("<init>")) {
            checkIfSuspect(code, call, JdkNatives.canonical(call.owner()));
        }
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        if (call.opcode() == Opcodes.INVOKESTATIC) {
            return;
        }
        if (call.name().equals("getClass") && JdkNatives.isFinalInObject(call.name(), call.descriptor())) {
            // counted afterwards, because old compilers call it on null in order to throw
            code.increment(NATIVE_CALLS, item(OBJECT, call.name()));
        } else if (isOverridable(call.name(), call.descriptor()) && isDispatched(call)) {
            count(code, item(OBJECT, call.name()), "dispatched", "");
        }
    }

    @Override
    public void onExit(MetricCode code, boolean thrown) {
        if (!thrown && (code.access() & Opcodes.ACC_STATIC) == 0 && isOverridable(code.name(), code.descriptor())) {
            invoke(code, "overridden", "()V");
        }
    }

    private void beforeFinalInObject(MetricCode code, Call call) {
        if (call.name().equals("wait")) {
            check(code, call, OBJECT, OBJECT);
        } else if (!call.name().equals("getClass")) {
            code.increment(NATIVE_CALLS, item(OBJECT, call.name()));
        }
    }

    /** Whether an instance method is, or overrides, one of the two natives of {@code Object} that are not final. */
    private static boolean isOverridable(String name, String descriptor) {
        return (name.equals("hashCode") && descriptor.equals("()I"))
                || (name.equals("clone") && descriptor.equals("()Ljava/lang/Object;"));
    }

    private void beforeOverridable(MetricCode code, Call call) {
        if (reachesObject(call)) {
            code.increment(NATIVE_CALLS, item(OBJECT, call.name()));
        } else if (isDispatched(call)) {
            // a class loader that runs in between would make calls of its own
            loadOwner(code, call);
            invoke(code, "dispatching", "()V");
        }
    }

    private static boolean reachesObject(Call call) {
        return call.owner().startsWith("[")
                || (call.opcode() == Opcodes.INVOKESPECIAL && call.owner().equals(OBJECT));
    }

    /** Whether only the receiver decides between the native method and an override. */
    private static boolean isDispatched(Call call) {
        return !reachesObject(call) && !call.owner().equals("java/lang/String");
    }

    private void beforeLinking(MetricCode code, Call call) {
        if (className.equals("java/lang/invoke/VarHandleGuards")) {
            // it links every access through a VarHandle, and always to a Java method; the check would be slow
            return;
        }
        if ((call.name().equals("linkToStatic") || call.name().equals("linkToSpecial"))
                && call.descriptor().contains(";)")) {
            code.visitor().visitInsn(Opcodes.DUP); // member, member
            count(code, INDIRECT, "linking", "Ljava/lang/Object;"); // member
        } else if (call.name().equals("linkToNative")) {
            // a downcall of the foreign function API
            code.increment(NATIVE_CALLS, item(call.owner(), call.name()));
        }
    }

    private void beforeOwn(MetricCode code, Call call) {
        if (isOwnNative(call)) {
            code.increment(NATIVE_CALLS, item(className, call.name()));
            if (className.startsWith("jdk/internal/reflect/") && call.is("invoke0", "(LLL)L")) {
                code.saveOperands(call);
                code.pushOperand(0); // method
                code.pushCounter(NATIVE_CALLS, INDIRECT); // method, counters, slot
                invoke(code, "reflecting", "(Ljava/lang/Object;[JI)V"); // (empty)
            }
        } else if (!canonicalName.equals(className)) {
            checkIfSuspect(code, call, canonicalName);
        } else if (call.opcode() == Opcodes.INVOKESTATIC
                && !OBJECT.equals(superName)
                && superName != null
                && !methods.declares(call.name(), call.descriptor())) {
            checkIfSuspect(code, call, superName);
        }
    }

    private boolean isOwnNative(Call call) {
        for (int i = 0; i < natives.size(); i++) {
            if (natives.get(i).name().equals(call.name())
                    && natives.get(i).descriptor().equals(call.descriptor())) {
                return true;
            }
        }
        return false;
    }

    /** @param owner the class in which the JVM's search for the method can first succeed */
    private void checkIfSuspect(MetricCode code, Call call, String owner) {
        boolean isStatic = call.opcode() == Opcodes.INVOKESTATIC;
        boolean ofThread = isStatic && JdkNatives.resemblesThreadNative(call.name(), call.descriptor());
        if (ofThread || JdkNatives.isSuspect(owner, call.name(), isStatic || mayBePrivate(call))) {
            if (isStatic || isResolved(code, call)) {
                loadOwner(code, call);
            }
            check(code, call, owner, ofThread ? JdkNatives.THREAD : owner);
        }
    }

    /** Whether the first check settles the matter, because the class that would declare the native method is loaded by then. */
    private boolean isResolved(MetricCode code, Call call) {
        return code.isBuffered()
                && version >= Opcodes.V1_5
                && (call.opcode() == Opcodes.INVOKESTATIC
                        || mayBePrivate(call)
                        || call.owner().equals("java/lang/Class")
                        || call.owner().equals(JdkNatives.UNSAFE));
    }

    /**
     * Whether a virtual call may go to a private method. Since Java 11, the classes of one source file call each
     * other's private methods directly.
     */
    private boolean mayBePrivate(Call call) {
        return version >= Opcodes.V11
                && call.opcode() == Opcodes.INVOKEVIRTUAL
                && outermost(call.owner()).equals(outermost(className));
    }

    private static String outermost(String name) {
        int nested = name.indexOf('$');
        return nested < 0 ? name : name.substring(0, nested);
    }

    /** Resolves the call's class just before the call would. Class constants need version 49 (JVMS 4.4). */
    private void loadOwner(MetricCode code, Call call) {
        if (version >= Opcodes.V1_5
                && !call.owner().equals(OBJECT)
                && !call.owner().equals(className)) {
            code.visitor().visitLdcInsn(Type.getObjectType(call.owner())); // class
            code.visitor().visitInsn(Opcodes.POP); // (empty)
        }
    }

    private void check(MetricCode code, Call call, String owner, String shownOwner) {
        code.visitor().visitLdcInsn(LoadedNatives.key(owner, call.name(), call.descriptor())); // key
        String item = item(shownOwner, call.name());
        if (isResolved(code, call)) {
            code.pushNewSlot(NATIVE_CALLS, item); // key, class, slot
            invoke(code, "callingResolved", "(JII)V"); // (empty)
        } else {
            count(code, item, "calling", "J"); // (empty)
        }
    }

    private static void count(MetricCode code, String item, String helper, String leading) {
        invoke(code, helper, "(" + leading + code.pushSlot(NATIVE_CALLS, item) + ")V");
    }

    private static void invoke(MetricCode code, String helper, String descriptor) {
        code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, NATIVES, helper, descriptor, false);
    }
}
