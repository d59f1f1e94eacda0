package dev.postage.agent.instrument.plan;

import dev.postage.agent.instrument.classfile.Descriptors;
import dev.postage.agent.library.Libraries;
import dev.postage.agent.library.request.Hook;
import dev.postage.agent.library.request.Hooks;
import java.util.Optional;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Emits the calls that track requests, for the {@linkplain Hook hooks} that match one method. */
public final class RequestCalls {

    private static final String REQUESTS = "dev/postage/agent/boot/PostageRequests";
    private static final String OBJECT = "Ljava/lang/Object;";
    private static final int ARGUMENTS = 3;

    private final MethodPlan plan;
    private final Hook hook;
    private final int number;

    /** Another hook of the same method, which begins before this one and ends after it; or null. */
    private final RequestCalls outer;

    private RequestCalls(MethodPlan plan, Hook hook, int number, RequestCalls outer) {
        this.plan = plan;
        this.hook = hook;
        this.number = number;
        this.outer = outer;
    }

    /** @param numbers the numbers of the hooks that apply to the method's class */
    static Optional<RequestCalls> of(MethodPlan plan, boolean startsRow, Hooks hooks, int[] numbers) {
        RequestCalls calls = null;
        for (int number : numbers) {
            if (matches(hooks.get(number), plan, startsRow)) {
                calls = new RequestCalls(plan, hooks.get(number), number, calls);
            }
        }
        return Optional.ofNullable(calls);
    }

    private static boolean matches(Hook hook, MethodPlan plan, boolean startsRow) {
        if (hook.role() == Hook.Role.MESSAGES) {
            // the messages that a test or listener goes through are part of its own work
            String message = plan.facts().messageType;
            return message != null
                    && !plan.constructor()
                    && !startsRow
                    && Libraries.mayHandle(plan.className(), message);
        }
        boolean needsReceiver = hook.role() != Hook.Role.CALL && hook.role() != Hook.Role.EVENT_LOOP;
        return (!needsReceiver || plan.isThis(0))
                && hook.matches(plan.access(), plan.name(), plan.descriptor(), plan.facts().annotations)
                && (!needsReceiver
                        || Descriptors.parameterIn(hook.callbackVariable(), plan.access(), plan.descriptor()) == 'L');
    }

    /** Whether the method reports the polled messages that it handles. */
    boolean takesMessages() {
        return hook.role() == Hook.Role.MESSAGES || (outer != null && outer.takesMessages());
    }

    /** Stack: unchanged; the method begins. */
    void begins(MethodVisitor mv) {
        if (outer != null) {
            outer.begins(mv);
        }
        if (hook.role() == Hook.Role.CALL || hook.role() == Hook.Role.MESSAGES) {
            enters(mv);
        } else if (hook.role() == Hook.Role.EVENT_LOOP) {
            call(mv, "loops", "");
        } else if (hook.role() == Hook.Role.RUNS_CALLBACK) {
            mv.visitVarInsn(Opcodes.ALOAD, hook.callbackVariable()); // callback
            call(mv, "callbackBegins", OBJECT); // (empty)
        } else if (!plan.constructor()) {
            created(mv);
        }
    }

    /** Stack: unchanged, with any result or exception on top; the method ends. */
    void ends(MethodVisitor mv, boolean thrown) {
        if (hook.role() == Hook.Role.CALL || hook.role() == Hook.Role.MESSAGES) {
            leaves(mv, thrown);
        } else if (hook.role() == Hook.Role.RUNS_CALLBACK) {
            call(mv, "ends", "");
        } else if (hook.role() != Hook.Role.EVENT_LOOP && plan.constructor() && !thrown) {
            created(mv);
        }
        if (outer != null) {
            outer.ends(mv, thrown);
        }
    }

    private void enters(MethodVisitor mv) {
        int local = (plan.access() & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
        loadIf(mv, local == 1 && !plan.constructor(), 0); // self
        Type[] parameters = Type.getArgumentTypes(plan.descriptor());
        for (int i = 0; i < ARGUMENTS; i++) {
            loadIf(mv, i < parameters.length && parameters[i].getSort() >= Type.ARRAY, local); // self, arguments
            local += i < parameters.length ? parameters[i].getSize() : 0;
        }
        mv.visitLdcInsn(plan.className().replace('/', '.') + "." + plan.name()); // self, arguments, method
        CounterCalls.push(mv, number); // self, arguments, method, hook
        call(mv, "enters", OBJECT + OBJECT + OBJECT + OBJECT + "Ljava/lang/String;I"); // (empty)
    }

    private void leaves(MethodVisitor mv, boolean thrown) {
        if (thrown || Type.getReturnType(plan.descriptor()).getSort() >= Type.ARRAY) {
            mv.visitInsn(Opcodes.DUP); // result
        } else {
            loadIf(mv, plan.constructor(), 0); // result
        }
        CounterCalls.push(mv, thrown ? 1 : 0); // result, thrown
        CounterCalls.push(mv, number); // result, thrown, hook
        call(mv, "leaves", OBJECT + "ZI"); // (empty)
    }

    private void created(MethodVisitor mv) {
        mv.visitVarInsn(Opcodes.ALOAD, hook.callbackVariable()); // callback
        CounterCalls.push(mv, hook.role() == Hook.Role.CREATES_CALLBACK ? 0 : 1); // callback, until finished
        call(mv, "created", OBJECT + "Z"); // (empty)
    }

    private static void loadIf(MethodVisitor mv, boolean present, int local) {
        if (present) {
            mv.visitVarInsn(Opcodes.ALOAD, local);
        } else {
            mv.visitInsn(Opcodes.ACONST_NULL);
        }
    }

    public static void call(MethodVisitor mv, String name, String parameters) {
        CounterCalls.call(mv, REQUESTS, name, "(" + parameters + ")V");
    }
}
