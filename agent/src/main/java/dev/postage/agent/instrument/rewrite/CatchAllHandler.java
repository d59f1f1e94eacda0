package dev.postage.agent.instrument.rewrite;

import dev.postage.agent.instrument.counting.CallPathEmitter;
import dev.postage.agent.instrument.counting.InstructionCounter;
import dev.postage.agent.instrument.counting.StackMapFrames;
import dev.postage.agent.instrument.metric.MethodMetrics;
import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.InvocationCalls;
import dev.postage.agent.instrument.plan.LambdaTestCalls;
import dev.postage.agent.instrument.plan.MethodPlan;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Adds a handler for all exceptions at the end of the exception table. It updates the counters and rethrows.
 *
 * <p>HotSpot's verifier does not allow a handler to cover the call that initialises {@code this}, so a constructor gets
 * two ranges, one before that call and one after it.
 */
public final class CatchAllHandler {
    /** How many entries of the exception table are added at most. */
    public static final int HANDLERS = 2;

    private final MethodVisitor mv;
    private final MethodPlan plan;
    private final StackMapFrames frames;
    private final InstructionCounter count;
    private final CallPathEmitter paths;
    private final LambdaTestCalls lambdaTests;
    private final MethodMetrics metrics;
    private final Label start = new Label();
    private final Label initialisedStart = new Label();
    private Label uninitialisedEnd;
    private boolean uninitialisedThis;
    private boolean throwingBefore;
    private boolean done;

    CatchAllHandler(
            MethodVisitor mv,
            MethodPlan plan,
            StackMapFrames frames,
            InstructionCounter count,
            CallPathEmitter paths,
            LambdaTestCalls lambdaTests,
            MethodMetrics metrics) {
        this.mv = mv;
        this.plan = plan;
        this.frames = frames;
        this.count = count;
        this.paths = paths;
        this.lambdaTests = lambdaTests;
        this.metrics = metrics;
        this.uninitialisedThis = plan.constructor();
    }

    /** Marks the start of the method's own code. */
    void begin() {
        mv.visitLabel(start);
    }

    /** Notes that the next instruction may throw. */
    void mayThrow() {
        throwingBefore |= uninitialisedThis;
    }

    /** Ends the first range. Flushes the count if the call can throw, because no handler will cover it. */
    void beforeInitialising(boolean cannotThrow) {
        uninitialisedEnd = new Label();
        mv.visitLabel(uninitialisedEnd);
        if (!cannotThrow) {
            count.flushBeforeInitialising();
        }
    }

    /** Starts the second range. */
    void afterInitialising() {
        uninitialisedThis = false;
        mv.visitLabel(initialisedStart);
    }

    /** Emits the handlers after the method's own code. Further calls do nothing. */
    void end() {
        if (done || !plan.guarded()) {
            return;
        }
        done = true;
        Label end = new Label();
        mv.visitLabel(end);
        if (uninitialisedEnd == null) {
            handler(start, end, uninitialisedThis);
            return;
        }
        if (throwingBefore) {
            handler(start, uninitialisedEnd, true);
        }
        handler(initialisedStart, end, false);
    }

    private void handler(Label from, Label to, boolean thisUninitialised) {
        Label handler = new Label();
        mv.visitTryCatchBlock(from, to, handler, null);
        mv.visitLabel(handler);
        if (plan.framed()) {
            frames.emitHandler(mv, thisUninitialised);
        }
        paths.catchAllBegins(count);
        metrics.onExit(true);
        lambdaTests.methodThrows();
        if (plan.buffered()) {
            CounterCalls.unwinds(mv, plan);
        } else {
            count.flush();
            paths.leave();
            if (plan.findsTests()) {
                InvocationCalls.unwinds(mv);
            }
        }
        plan.callbacks().threadEnds(mv);
        plan.callbacks().ends(mv, true);
        mv.visitInsn(Opcodes.ATHROW);
    }
}
