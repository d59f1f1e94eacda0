package dev.postage.agent.probe.vm;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.library.JdkRelease;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Counts, for the estimate of time, the work that neither instructions nor native calls reflect: the bytes that zlib, the
 * checksums and {@code Unsafe.setMemory} process, and calls of the {@code Math} functions that run no bytecode. The bytes
 * of zlib and of the native checksums also count as {@code bytes.processed}.
 */
public final class NativeAmountProbe implements Probe, MetricEmitter {
    private static final String DEFLATER = "java/util/zip/Deflater";

    /** zlib's natives return the bytes consumed in the lowest 31 bits, and the bytes produced in the next 31. */
    private static final int AMOUNT_BITS = 31;

    /** Sets of compression levels, with bit {@code level & 31} for each. The default level is -1, and means 6. */
    private static final int STORING_LEVELS = 0b1;

    private static final int FAST_LEVELS = 0b1110;

    /** The operand of {@code unsafe.setMemory0(object, offset, bytes, value)}. */
    private static final int BYTES_TO_FILL = 3;

    private final boolean replacesSinh = JdkRelease.running() > 25;
    private final Optional<MetricEmitter> emitter = Optional.of(this);

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return emitter;
    }

    @Override
    public void beforeCall(MetricCode code, Call call) {
        switch (call.owner()) {
            case "java/lang/Math" -> countFunction(code, call);
            case "java/util/zip/CRC32" ->
                countLength(code, call, "updateBytes0", "updateByteBuffer0", BuiltInMetric.WORK_CRC32);
            case "java/util/zip/Adler32" ->
                countLength(code, call, "updateBytes", "updateByteBuffer", BuiltInMetric.WORK_ADLER32);
            case "java/util/zip/CRC32C" -> countRange(code, call);
            case "jdk/internal/misc/Unsafe" -> countFilling(code, call);
            default -> {
                return;
            }
        }
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        if (!call.descriptor().endsWith(")J")) {
            return;
        }
        if (call.owner().equals(DEFLATER)
                && (code.access() & Opcodes.ACC_STATIC) == 0
                && call.name().startsWith("deflateB")) {
            countDeflated(code, STORING_LEVELS, BuiltInMetric.WORK_DEFLATE_STORED);
            countDeflated(code, FAST_LEVELS, BuiltInMetric.WORK_DEFLATE_FAST);
            countDeflated(code, ~(STORING_LEVELS | FAST_LEVELS), BuiltInMetric.WORK_DEFLATE);
            pushAmount(code, 0); // result, consumed
            add(code, BuiltInMetric.BYTES_PROCESSED); // result
        } else if (call.owner().equals("java/util/zip/Inflater") && call.name().startsWith("inflateB")) {
            pushAmount(code, AMOUNT_BITS); // result, produced
            add(code, BuiltInMetric.WORK_INFLATE); // result
            pushAmount(code, AMOUNT_BITS); // result, produced
            add(code, BuiltInMetric.BYTES_PROCESSED); // result
        }
    }

    private void countFunction(MetricCode code, Call call) {
        if (replacesSinh && call.name().equals("sinh")) {
            code.increment(BuiltInMetric.WORK_MATH);
        }
        switch (call.name()) {
            case "sin", "cos", "tan", "tanh", "exp", "log", "log10", "pow", "cbrt" ->
                code.increment(BuiltInMetric.WORK_MATH);
            default -> {
                return;
            }
        }
    }

    private static void countLength(
            MetricCode code, Call call, String forArray, String forBuffer, BuiltInMetric metric) {
        if (call.is(forArray, "(ILII)I") || call.is(forBuffer, "(IJII)I")) {
            code.visitor().visitInsn(Opcodes.DUP); // length, length
            add(code, metric); // length
            code.visitor().visitInsn(Opcodes.DUP); // length, length
            add(code, BuiltInMetric.BYTES_PROCESSED); // length
        }
    }

    private static void countRange(MetricCode code, Call call) {
        if (call.is("updateBytes", "(ILII)I") || call.is("updateDirectByteBuffer", "(IJII)I")) {
            code.visitor().visitInsn(Opcodes.DUP2); // from, to, from, to
            code.visitor().visitInsn(Opcodes.SWAP); // from, to, to, from
            code.visitor().visitInsn(Opcodes.ISUB); // from, to, length
            add(code, BuiltInMetric.WORK_CRC32C); // from, to
        }
    }

    private static void countFilling(MetricCode code, Call call) {
        if (call.is("setMemory0", "(LLJJI)V")) {
            code.saveOperands(call);
            code.pushOperand(BYTES_TO_FILL); // bytes
            code.add(BuiltInMetric.WORK_FILL); // (empty)
        }
    }

    /** Emitted code must not branch, so the amount is multiplied by 1 if the level is one of these, and otherwise by 0. */
    private static void countDeflated(MetricCode code, int levels, BuiltInMetric metric) {
        MethodVisitor mv = code.visitor();
        pushAmount(code, 0); // result, consumed
        code.push(levels); // result, consumed, levels
        mv.visitVarInsn(Opcodes.ALOAD, 0); // result, consumed, levels, this
        mv.visitFieldInsn(Opcodes.GETFIELD, DEFLATER, "level", "I"); // result, consumed, levels, level
        mv.visitInsn(Opcodes.IUSHR); // result, consumed, shifted
        code.push(1); // result, consumed, shifted, 1
        mv.visitInsn(Opcodes.IAND); // result, consumed, factor
        mv.visitInsn(Opcodes.IMUL); // result, amount
        add(code, metric); // result
    }

    /** Stack: ..., result -> ..., result, int. */
    private static void pushAmount(MetricCode code, int shift) {
        MethodVisitor mv = code.visitor();
        mv.visitInsn(Opcodes.DUP2); // result, result
        code.push(shift); // result, result, shift
        mv.visitInsn(Opcodes.LUSHR); // result, shifted
        mv.visitInsn(Opcodes.L2I); // result, bits
        code.push(Integer.MAX_VALUE); // result, bits, mask
        mv.visitInsn(Opcodes.IAND); // result, amount
    }

    /** Stack: ..., int -> ... */
    private static void add(MetricCode code, BuiltInMetric metric) {
        code.visitor().visitInsn(Opcodes.I2L);
        code.add(metric);
    }
}
