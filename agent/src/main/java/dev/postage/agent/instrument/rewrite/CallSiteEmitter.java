package dev.postage.agent.instrument.rewrite;

import dev.postage.agent.instrument.counting.IntrinsicCall;
import dev.postage.agent.instrument.counting.NativeAllocation;
import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.MethodPlan;
import dev.postage.agent.instrument.plan.TaskHandover;
import dev.postage.agent.instrument.scan.UninstrumentedCallee;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Emits a method call with the code that belongs around it: for native allocations, intrinsics, task handovers and the
 * clock.
 */
final class CallSiteEmitter {
    private final MethodVisitor mv;
    private final MethodPlan plan;
    private final CatchAllHandler catchAll;

    CallSiteEmitter(MethodVisitor mv, MethodPlan plan, CatchAllHandler catchAll) {
        this.mv = mv;
        this.plan = plan;
        this.catchAll = catchAll;
    }

    /** @param initialises whether this is the call that initialises {@code this} in a constructor */
    void emit(int opcode, String owner, String name, String descriptor, boolean isInterface, boolean initialises) {
        if (!initialises) {
            catchAll.mayThrow();
        }
        if (UninstrumentedCallee.mayLinkObjectInit(opcode, owner, name, descriptor)) {
            CounterCalls.linking(mv, plan.pageLocal(), plan.slot());
        }
        TaskHandover handover = TaskHandover.at(plan, opcode, owner, name, descriptor);
        handover.before(mv);
        NativeAllocation allocation = NativeAllocation.at(opcode, owner, name, descriptor);
        allocation.before(mv, plan, opcode, owner);
        if (plan.outsideIntrinsics()) {
            IntrinsicCall.before(mv, opcode, owner, name);
        }
        if (initialises && plan.guarded()) {
            catchAll.beforeInitialising(isObjectInit(opcode, owner, name));
            mv.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            catchAll.afterInitialising();
        } else {
            plan.clock().emit(mv, opcode, owner, name, descriptor, isInterface);
        }
        handover.after(mv);
        allocation.after(mv, plan, owner);
        if (plan.outsideIntrinsics()) {
            IntrinsicCall.after(mv, plan, opcode, owner, name, descriptor);
        }
    }

    private static boolean isObjectInit(int opcode, String owner, String name) {
        return opcode == Opcodes.INVOKESPECIAL && owner.equals("java/lang/Object") && name.equals("<init>");
    }
}
