package dev.postage.agent.instrument.plan;

import dev.postage.agent.library.LambdaTestEngine;
import dev.postage.agent.library.Libraries;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Emits the calls that track the tests of a {@link LambdaTestEngine}, in the methods of that engine. */
public final class LambdaTestCalls {
    private static final String COROUTINES = "dev/postage/agent/boot/PostageCoroutines";
    private static final String OBJECT = "(Ljava/lang/Object;)V";

    private static final LambdaTestEngine ENGINE = Libraries.LAMBDA_TESTS;

    private final MethodVisitor mv;
    private final MethodPlan plan;
    private final boolean executor;
    private boolean bodyFetched;
    private boolean runsTest;

    public LambdaTestCalls(MethodVisitor mv, MethodPlan plan) {
        this.mv = mv;
        this.plan = plan;
        this.executor = plan.findsTests() && ENGINE.isExecutor(plan.className());
    }

    /** Stack: unchanged; the method begins. */
    public void methodBegins() {
        if (plan.findsTests() && plan.constructor() && ENGINE.isNestedTest(plan.className())) {
            call("lambdaTestNests", "()V");
        }
    }

    /** Stack: the call's operands, unchanged. */
    public void before(String owner, String name, String descriptor) {
        if (executor && ENGINE.fetchesBody(owner, name) && descriptor.startsWith("()")) {
            bodyFetched = true;
            mv.visitInsn(Opcodes.DUP); // test case, test case
            call("lambdaTestSelected", OBJECT); // test case
        } else if (invokesBody(owner, descriptor)) {
            mv.visitInsn(Opcodes.DUP); // body, scope, completion, completion
            call("lambdaTestBegins", OBJECT); // body, scope, completion
        }
    }

    /** Stack: the call's result, unchanged. */
    public void after(String owner, String descriptor) {
        if (invokesBody(owner, descriptor)) {
            bodyFetched = false;
            runsTest = true;
            CoroutineCalls.callEnds(mv, false);
        }
    }

    /** Stack: unchanged; an exception leaves the method. */
    public void methodThrows() {
        if (runsTest) {
            call("lambdaTestThrows", "()V");
        }
    }

    private boolean invokesBody(String owner, String descriptor) {
        return bodyFetched && ENGINE.invokesBody(owner) && descriptor.endsWith(";)Ljava/lang/Object;");
    }

    private void call(String name, String descriptor) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, COROUTINES, name, descriptor, false);
    }
}
