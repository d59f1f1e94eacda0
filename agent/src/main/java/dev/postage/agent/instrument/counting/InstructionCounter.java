package dev.postage.agent.instrument.counting;

import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.MethodPlan;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Counts the instructions of one method as they are copied, and emits the code that adds them up at run time.
 *
 * <p>A method counts in a local variable, which is brought up to date before each instruction that can throw. The
 * variable is added to the thread's counters when the method returns or throws, at the head of each loop that makes a
 * call, and before each call and monitor, where the JVM may exit or the thread may wait for ever. {@code MethodPlan}
 * has the exceptions.
 */
public final class InstructionCounter {
    /** A loop without calls holds back fewer instructions than this, and one more iteration, from snapshots. */
    private static final int LOOP_BATCH = 1 << 10;

    private final MethodVisitor mv;
    private final MethodPlan plan;
    private int pending;
    private int total;
    private int flushed;

    public InstructionCounter(MethodVisitor mv, MethodPlan plan) {
        this.mv = mv;
        this.plan = plan;
    }

    /** Notes instructions that are about to be copied, without emitting code. */
    public void add(int instructions) {
        if (plan.objectsOnly()) {
            return;
        }
        pending += instructions;
        total += instructions;
    }

    /**
     * Emits code that adds the pending instructions to the local variable, or to the thread's counters if there is
     * none.
     */
    public void settle() {
        if (plan.direct() && pending > 0) {
            CounterCalls.add(mv, plan.pageLocal(), plan.slot(), pending);
        } else if (plan.local()) {
            for (; pending > 0; pending -= Math.min(pending, Short.MAX_VALUE)) {
                mv.visitIincInsn(plan.countLocal(), Math.min(pending, Short.MAX_VALUE));
            }
        }
        pending = 0;
    }

    /** Stack: ... -> ..., int; the instructions that have run but are not in the thread's counters yet, as an unsigned number. */
    public void pushPending() {
        CounterCalls.push(mv, plan.local() || plan.direct() ? pending : total - flushed);
        if (plan.local()) {
            mv.visitVarInsn(Opcodes.ILOAD, plan.countLocal());
            mv.visitInsn(Opcodes.IADD);
        }
    }

    /** Resets the local variable. */
    public void zero() {
        mv.visitInsn(Opcodes.ICONST_0);
        mv.visitVarInsn(Opcodes.ISTORE, plan.countLocal());
    }

    /** Adds the local variable to the thread's counters. */
    public void flush() {
        CounterCalls.addCount(mv, plan);
    }

    /** Adds to the thread's counters what was executed before the call that initialises {@code this}. */
    public void flushBeforeInitialising() {
        flush();
        flushed = total;
        zero();
    }

    /** Adds the local variable to the counters before a call or a monitor, which may never return. */
    public void flushBeforeWaiting() {
        if (plan.flushesBeforeWaiting()) {
            flushAndRestart();
        }
    }

    /** Adds everything that was executed so far to the thread's counters, which are about to be exchanged. */
    void flushAndRestart() {
        settle();
        if (plan.local()) {
            flush();
            zero();
        } else if (!plan.direct()) {
            CounterCalls.add(mv, plan.pageLocal(), plan.slot(), total - flushed);
        }
        flushed = total;
    }

    /** Updates the thread's counters before a return. A method without branches adds a constant. */
    public void flushAtReturn() {
        if (plan.direct() || plan.objectsOnly()) {
            settle();
        } else if (plan.callbacks().countsOnReturn()) {
            pushPending();
            pending = 0;
            plan.callbacks().returns(mv);
        } else if (plan.facts().singlePath()) {
            pending = 0;
            CounterCalls.add(mv, plan.pageLocal(), plan.slot(), total - flushed);
        } else {
            settle();
            flush();
        }
    }

    /** At the head of a loop, makes the count so far visible to snapshots, if the loop calls or the count is large. */
    public void loopHead(int offset, StackMapFrames frames) {
        if (plan.direct() || plan.objectsOnly()) {
            return;
        }
        if (plan.facts().callingLoops.contains(offset)) {
            flush();
            zero();
        } else if (plan.facts().plainLoops.contains(offset)) {
            Label small = new Label();
            mv.visitVarInsn(Opcodes.ILOAD, plan.countLocal());
            if (plan.buffered()) {
                // only overflow is checked, because C2 would no longer unroll a loop that ever makes the call
                mv.visitJumpInsn(Opcodes.IFGE, small);
            } else {
                CounterCalls.push(mv, LOOP_BATCH);
                mv.visitJumpInsn(Opcodes.IF_ICMPLT, small);
            }
            plan.callbacks().interruptLeaf(mv);
            flush();
            zero();
            mv.visitLabel(small);
            if (plan.framed()) {
                frames.emit(mv);
            }
        }
    }
}
