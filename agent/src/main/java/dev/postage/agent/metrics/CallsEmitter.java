package dev.postage.agent.metrics;

import dev.postage.agent.boot.PostageMethodCalls;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.library.Libraries;
import dev.postage.agent.sites.MethodSite;
import java.util.List;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Instruments one class for a {@link CallsMetric}. Methods with the right name report that they are entered, and calls that only
 * continue a call already counted say so first.
 */
final class CallsEmitter implements MetricEmitter {
    private static final String RUNTIME = "dev/postage/agent/boot/PostageMethodCalls";

    private final int metric;
    private final NamedMethod named;
    private final ClassOutline outline;
    private final MethodIndex index;
    private final boolean isNamedClass;
    private final boolean isProxy;

    CallsEmitter(int metric, NamedMethod named, ClassOutline outline, MethodIndex index) {
        this.metric = metric;
        this.named = named;
        this.outline = outline;
        this.index = index;
        this.isNamedClass = named.isClass(outline.name());
        this.isProxy = Libraries.isProxy(outline.name()) || outline.superName().equals("java/lang/reflect/Proxy");
    }

    @Override
    public boolean instruments(int access, String name, String descriptor) {
        if (name.equals(named.name())) {
            return !declared(descriptor).bridge();
        }
        return isSuspendBody(name)
                || (Libraries.COROUTINES.isBody(name, descriptor)
                        && Libraries.COROUTINES.resumesByCalling(outline.superName()));
    }

    private boolean isSuspendBody(String method) {
        return Libraries.COROUTINES.isMovedBody(method, named.name());
    }

    @Override
    public void onEntry(MetricCode code) {
        if (!code.name().equals(named.name())) {
            return;
        }
        DeclaredMethod method = declared(code.descriptor());
        MethodVisitor mv = code.visitor();
        if (isNamedClass) {
            mv.visitInsn(Opcodes.ACONST_NULL); // null
            mv.visitInsn(Opcodes.ACONST_NULL); // null, null
        } else if (method.isVirtual()) {
            mv.visitVarInsn(Opcodes.ALOAD, 0); // this
            mv.visitLdcInsn(method.descriptor()); // this, descriptor
        } else {
            // never counted, but it may be the method that the caller has announced
            setContinued(code, false);
            return;
        }
        code.push(hasFrame(code) ? overload(method) : PostageMethodCalls.NO_FRAME); // receiver, descriptor, overload
        code.push(metric); // receiver, descriptor, overload, metric
        code.push(kind(method)); // receiver, descriptor, overload, metric, kind
        call(mv, "enter", "(Ljava/lang/Object;Ljava/lang/String;III)J"); // 0 or 1
        code.add(); // (empty)
    }

    /** A number in place of the descriptor, because a string constant would add to the program's heap. */
    private static int overload(DeclaredMethod method) {
        int hash = method.descriptor().hashCode();
        return hash == PostageMethodCalls.NO_FRAME ? 1 : hash;
    }

    /** A constructor needs none, because {@code this(...)} is the only way in which it can delegate. */
    private boolean hasFrame(MetricCode code) {
        return code.name().equals(named.name())
                && !named.isInitialiser()
                && (isNamedClass || declared(code.descriptor()).isVirtual());
    }

    private int kind(DeclaredMethod method) {
        if (isProxy && method.isVirtual()) {
            return PostageMethodCalls.PROXY;
        }
        return method.forwardsTo().isEmpty() ? PostageMethodCalls.PLAIN : PostageMethodCalls.FORWARDER;
    }

    @Override
    public void beforeCall(MetricCode code, Call call) {
        if (callsOverridden(code, call)) {
            passOn(code, false);
        } else if (callsOverload(code, call)) {
            passOn(code, true);
        } else if (continuesCall(code, call)) {
            setContinued(code, true);
        }
    }

    /** The callee has not taken the note if it is not instrumented, as with {@code super.hashCode()}. */
    @Override
    public void afterCall(MetricCode code, Call call) {
        if (call.name().equals(named.name()) || callsOverload(code, call) || continuesCall(code, call)) {
            setContinued(code, false);
        }
    }

    private boolean continuesCall(MetricCode code, Call call) {
        if (named.isInitialiser()) {
            return call.initialisesThis() && call.owner().equals(outline.name());
        }
        if (isSuspendBody(code.name())) {
            return isSuperCall(call);
        }
        if (!code.name().equals(named.name())) {
            // a state machine resumes its function, through an accessor if that is private
            return call.name().equals(named.name()) || call.name().equals("access$" + named.name());
        }
        return isDefaultMethodHelper(call)
                // visible here only if the mocking library's agent started first
                || Libraries.INLINE_MOCKS.callsHandler(call.owner(), call.name(), call.descriptor());
    }

    private boolean callsOverridden(MetricCode code, Call call) {
        return hasFrame(code) && isSuperCall(call) && overrides(code.descriptor(), call.descriptor());
    }

    /** Compilers name the calling class as the owner of an inherited method too. Another owner is another object. */
    private boolean callsOverload(MetricCode code, Call call) {
        if (!hasFrame(code) || !(call.owner().equals(outline.name()) || isSuperCall(call))) {
            return false;
        }
        if (call.name().equals(named.name())) {
            return !call.descriptor().equals(code.descriptor());
        }
        return Libraries.suppliesDefaultArguments(call.name(), named.name());
    }

    private boolean isSuperCall(Call call) {
        return call.opcode() == Opcodes.INVOKESPECIAL
                && call.name().equals(named.name())
                && !call.owner().equals(outline.name());
    }

    /** Some compilers reach the default method of an interface through a static method in that interface. */
    private boolean isDefaultMethodHelper(Call call) {
        return call.opcode() == Opcodes.INVOKESTATIC && Libraries.isDefaultMethodHelper(call.name(), named.name());
    }

    /** Whether this class's method overrides the one with the other descriptor, rather than overloading it. */
    private boolean overrides(String descriptor, String inherited) {
        for (DeclaredMethod method : outline.methods()) {
            if (method.bridge()
                    && method.descriptor().equals(inherited)
                    && method.forwardsTo().equals(descriptor)) {
                return true;
            }
        }
        return descriptor.equals(inherited);
    }

    @Override
    public void onExit(MetricCode code, boolean thrown) {
        if (thrown) {
            setContinued(code, false);
        }
        if (hasFrame(code)) {
            report(code, "closeFrame", metric);
        }
        if (code.name().equals(named.name()) && kind(declared(code.descriptor())) == PostageMethodCalls.PROXY) {
            leaveProxy(code, metric);
        }
    }

    @Override
    public void instrumented(List<MethodSite> counting) {
        index.addCounting(outline.name(), counting);
    }

    private DeclaredMethod declared(String descriptor) {
        for (DeclaredMethod method : outline.methods()) {
            if (method.descriptor().equals(descriptor)) {
                return method;
            }
        }
        throw new IllegalStateException(outline.name() + " does not declare " + named.name() + descriptor);
    }

    private void passOn(MetricCode code, boolean toOverload) {
        code.push(toOverload ? 1 : 0); // toOverload
        code.push(metric); // toOverload, metric
        call(code.visitor(), "passOn", "(ZI)V"); // (empty)
    }

    private void setContinued(MetricCode code, boolean continued) {
        code.push(continued ? 1 : 0); // continued
        code.push(metric); // continued, metric
        call(code.visitor(), "setContinued", "(ZI)V"); // (empty)
    }

    static void leaveProxy(MetricCode code, int metric) {
        report(code, "leaveProxy", metric);
    }

    private static void report(MetricCode code, String event, int metric) {
        code.push(metric); // metric
        call(code.visitor(), event, "(I)V"); // (empty)
    }

    static void call(MethodVisitor mv, String name, String descriptor) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, RUNTIME, name, descriptor, false);
    }
}
