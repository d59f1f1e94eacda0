package dev.postage.agent.instrument;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Emits the calls that follow Kotest's tests. They are suspend lambdas without a name or annotation, so a test is recognised
 * where the engine calls {@code testCase.test(scope)}.
 */
final class KotestCalls {
    private static final String COROUTINES = "dev/postage/agent/boot/PostageCoroutines";
    private static final String OBJECT = "(Ljava/lang/Object;)V";

    private final MethodVisitor mv;
    private final MethodPlan plan;
    private final boolean executor;
    private boolean bodyFetched;
    private boolean runsTest;

    KotestCalls(MethodVisitor mv, MethodPlan plan) {
        this.mv = mv;
        this.plan = plan;
        this.executor = plan.findsTests() && plan.className().startsWith("io/kotest/engine/test/TestCaseExecutor");
    }

    /** Stack: unchanged; the method begins. */
    void methodBegins() {
        if (plan.findsTests() && plan.constructor() && plan.className().equals("io/kotest/core/test/NestedTest")) {
            call("kotestNests", "()V");
        }
    }

    /** Stack: the call's operands, unchanged. */
    void before(String owner, String name) {
        if (executor && owner.equals("io/kotest/core/test/TestCase") && name.equals("getTest")) {
            bodyFetched = true;
            mv.visitInsn(Opcodes.DUP); // test case, test case
            call("kotestSelects", OBJECT); // test case
        } else if (invokesBody(owner)) {
            mv.visitInsn(Opcodes.DUP); // body, scope, completion, completion
            call("kotestBegins", OBJECT); // body, scope, completion
        }
    }

    /** Stack: the call's result, unchanged. */
    void after(String owner) {
        if (invokesBody(owner)) {
            bodyFetched = false;
            runsTest = true;
            CoroutineCalls.callEnds(mv, false);
        }
    }

    /** Stack: unchanged; an exception leaves the method. */
    void methodThrows() {
        if (runsTest) {
            call("kotestThrows", "()V");
        }
    }

    private boolean invokesBody(String owner) {
        return bodyFetched && owner.equals("kotlin/jvm/functions/Function2");
    }

    private void call(String name, String descriptor) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, COROUTINES, name, descriptor, false);
    }
}
