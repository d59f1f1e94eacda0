package dev.postage.agent.probe.vm;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Counts the bytes that the JVM copies in bulk. It counts after the call, so a copy that throws adds nothing.
 *
 * <p>That covers {@code System.arraycopy}, {@code clone} on an array, and {@code Unsafe.copyMemory} and {@code
 * copySwapMemory}. A reference counts as 4 bytes, or 8 without compressed references.
 */
public final class CopyProbe implements Probe {
    private final Emitter everywhere = new Emitter(false);
    private final Emitter outsideIntrinsics = new Emitter(true);

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return Optional.of(type.unit() == CountingUnit.OUTSIDE_INTRINSICS ? outsideIntrinsics : everywhere);
    }

    private static final class Emitter implements MetricEmitter {
        private static final String COPIES = "dev/postage/agent/boot/PostageCopies";

        /** Operands of {@code arraycopy(source, from, target, to, length)}. */
        private static final int TARGET = 2;

        private static final int LENGTH = 4;

        /** The operand of {@code unsafe.copyMemory0(source, from, target, to, bytes)} and its byte-swapping twin. */
        private static final int BYTES = 5;

        private final boolean outsideIntrinsics;

        Emitter(boolean outsideIntrinsics) {
            this.outsideIntrinsics = outsideIntrinsics;
        }

        @Override
        public void beforeCall(MetricCode code, Call call) {
            if (isArraycopy(call) || isCopyMemory(call) || isUncountedCopyOf(call)) {
                code.saveOperands(call);
            }
        }

        @Override
        public void afterCall(MetricCode code, Call call) {
            if (isArraycopy(call)) {
                code.pushOperand(TARGET); // array
                code.pushOperand(LENGTH); // array, length
                count(code, "elements", "(Ljava/lang/Object;I)J"); // (empty)
            } else if (isCopyMemory(call)) {
                code.pushOperand(BYTES); // bytes
                code.add(BuiltInMetric.BYTES_COPIED); // (empty)
            } else if (mayCloneArray(call)) {
                code.visitor().visitInsn(Opcodes.DUP); // clone, clone
                count(code, "cloned", "(Ljava/lang/Object;)J"); // clone
            } else if (isUncountedCopyOf(call)) {
                countRange(code, call);
            }
        }

        private static void countRange(MetricCode code, Call call) {
            code.visitor().visitInsn(Opcodes.DUP); // copy, copy
            code.pushOperand(0); // copy, copy, original
            if (call.name().equals("copyOfRange")) {
                code.pushOperand(1); // copy, copy, original, from
            } else {
                code.push(0); // copy, copy, original, from
            }
            count(code, "range", "([Ljava/lang/Object;[Ljava/lang/Object;I)J"); // copy
        }

        private static void count(MetricCode code, String helper, String descriptor) {
            code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, COPIES, helper, descriptor, false);
            code.add(BuiltInMetric.BYTES_COPIED);
        }

        private static boolean isArraycopy(Call call) {
            return call.name().equals("arraycopy")
                    && call.owner().equals("java/lang/System")
                    && call.descriptor().equals("(Ljava/lang/Object;ILjava/lang/Object;II)V");
        }

        private static boolean isCopyMemory(Call call) {
            return call.owner().equals("jdk/internal/misc/Unsafe")
                    && (call.is("copyMemory0", "(LLJLJJ)V") || call.is("copySwapMemory0", "(LLJLJJJ)V"));
        }

        /**
         * Whether a call may clone an array. Kotlin and old Java compilers name {@code Object} as the owner of an
         * array's {@code clone}.
         */
        private static boolean mayCloneArray(Call call) {
            return call.opcode() == Opcodes.INVOKEVIRTUAL
                    && call.name().equals("clone")
                    && call.descriptor().equals("()Ljava/lang/Object;")
                    && (call.owner().startsWith("[") || call.owner().equals("java/lang/Object"));
        }

        /**
         * Whether a call goes to {@code Arrays.copyOf} or {@code copyOfRange} as an uncounted intrinsic. If their
         * bodies are counted, their own call of {@code arraycopy} counts the bytes.
         */
        private boolean isUncountedCopyOf(Call call) {
            return outsideIntrinsics
                    && call.owner().equals("java/util/Arrays")
                    && (call.is("copyOf", "(LIL)L") || call.is("copyOfRange", "(LIIL)L"))
                    && call.descriptor().endsWith("Ljava/lang/Class;)[Ljava/lang/Object;");
        }
    }
}
