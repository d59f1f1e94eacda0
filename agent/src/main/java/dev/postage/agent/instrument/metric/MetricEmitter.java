package dev.postage.agent.instrument.metric;

import dev.postage.agent.instrument.classfile.Descriptors;
import dev.postage.agent.sites.MethodSite;
import java.util.List;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Emits the code that counts a requested {@link ExtraMetric}, or the metrics of a {@link Probe}, in one class. The code is not counted itself. It must not branch, must leave
 * the operand stack as it found it, and may use six more stack slots.
 *
 * <p>An emitter that reads an operand or a result must check the descriptor or the {@linkplain Call#shape shape}. Methods of the same name differ
 * between releases and operating systems, and the JVM does not verify the JDK's classes, so wrong code crashes it.
 */
public interface MetricEmitter {
    /** Whether to call the other methods for this method of the class. */
    default boolean instruments(int access, String name, String descriptor) {
        return true;
    }

    /** Emits code that runs before the method's first instruction. */
    default void onEntry(MetricCode code) {}

    /** Emits code that runs before a call, whose arguments are on the stack. */
    default void beforeCall(MetricCode code, Call call) {}

    /** Emits code that runs after a call has returned, with its result on the stack. */
    default void afterCall(MetricCode code, Call call) {}

    /**
     * Emits code that runs before any instruction.
     *
     * @param opcode as ASM reports it, without short and wide forms: {@code aload_0} is {@code ALOAD}
     */
    default void beforeInstruction(MetricCode code, int opcode) {
        // few emitters override this, and asking all of them at every instruction would slow instrumenting down
        code.skipsInstructions = true;
    }

    /** Emits code that runs after an instruction on a field, or after a dynamic call. */
    default void after(MetricCode code, int opcode, String descriptor) {}

    /** Reports that the latest instruction has read or written this local variable. */
    default void variable(int opcode, int index) {}

    /** Emits code that runs when the method returns or throws. The method's local variables may be gone by then. */
    default void onExit(MetricCode code, boolean thrown) {}

    /**
     * Reports that the class has been instrumented or found in the class cache. Never called for an excluded class or for a probe.
     *
     * @param counting the methods that count the metric. Methods that are too large, or that the JVM may replace with an
     *     intrinsic, are missing
     */
    default void instrumented(List<MethodSite> counting) {}

    /**
     * An invoke instruction.
     *
     * @param initialisesThis whether it is a constructor's call of {@code super(...)} or {@code this(...)}
     */
    record Call(int opcode, String owner, String name, String descriptor, boolean initialisesThis) {
        /** The {@linkplain Descriptors#shape(boolean, String) shape} of its operands and result. */
        public String shape() {
            return Descriptors.shape(opcode != Opcodes.INVOKESTATIC, descriptor);
        }

        /** Whether it has this name and {@link #shape}. */
        public boolean is(String method, String shape) {
            return name.equals(method) && shape().equals(shape);
        }
    }
}
