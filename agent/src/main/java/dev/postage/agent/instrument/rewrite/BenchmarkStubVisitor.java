package dev.postage.agent.instrument.rewrite;

import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.library.Jmh;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Marks the deliveries in one of {@link Jmh}'s stubs, and turns counting on while it calls the benchmark. It adds no exception handler,
 * because a benchmark that throws fails its run.
 */
public final class BenchmarkStubVisitor extends MethodVisitor {
    /** The operands of {@link CounterCalls#deliveryBegins}. */
    private static final int EXTRA_STACK = 2;

    private final String stub;
    private final boolean batches;
    private final int clockReads;
    private int clockReadsSoFar;

    /**
     * @param batches whether a delivery is a call of the stub, rather than of the benchmark
     * @param clockReads how many of the stub's instructions {@linkplain Jmh#readsClock read the clock}
     */
    public BenchmarkStubVisitor(MethodVisitor next, String stub, boolean batches, int clockReads) {
        super(Opcodes.ASM9, next);
        this.stub = stub;
        this.batches = batches;
        this.clockReads = clockReads;
    }

    @Override
    public void visitCode() {
        mv.visitCode();
        if (batches) {
            CounterCalls.deliveryBegins(mv, 0);
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (Jmh.readsClock(owner, name)) {
            clockReadsSoFar++;
        }
        // the innermost pair of readings encloses the benchmark, but not its set-up and tear-down
        if (2 * clockReadsSoFar != clockReads || !Jmh.callsBenchmark(stub, owner, name)) {
            mv.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            return;
        }
        CounterCalls.insideBegins(mv, true);
        if (!batches) {
            CounterCalls.deliveryBegins(mv, 0);
        }
        mv.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        CounterCalls.insideEnds(mv);
        if (!batches) {
            CounterCalls.deliveryEnds(mv, false);
        }
    }

    @Override
    public void visitInsn(int opcode) {
        if (batches && opcode == Opcodes.RETURN) {
            CounterCalls.deliveryEnds(mv, false);
        }
        mv.visitInsn(opcode);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        mv.visitMaxs(maxStack + EXTRA_STACK, maxLocals);
    }
}
