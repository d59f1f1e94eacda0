package dev.postage.agent.instrument.scan;

import dev.postage.agent.counts.InstructionMix;
import dev.postage.agent.counts.InstructionMix.Kind;
import dev.postage.agent.counts.InstructionMix.Shape;
import dev.postage.agent.instrument.classfile.OffsetIntMap;
import java.util.Arrays;

/**
 * Estimates the {@link InstructionMix} of one method from its instructions, which it is given in order. It assumes that a loop
 * runs eight times, and that code which throws or handles an exception does not run.
 */
final class MixEstimator {
    /** The most instructions that an accessor executes. HotSpot always inlines methods of up to 35 bytes. */
    private static final int ACCESSOR_LENGTH = 20;

    private static final int LOOP_SHIFT = 3;
    private static final int DEEPEST_LOOP = 3;
    private static final int KINDS = Kind.values().length;
    private static final byte MOVE = -1;
    private static final byte COLD = -2;

    private final OffsetIntMap positions = new OffsetIntMap();

    /** For each instruction, the ordinal of its kind, {@link #MOVE} or {@link #COLD}. */
    private byte[] kinds = new byte[32];

    /** For each instruction that heads a loop, the position after the loop; otherwise 0. */
    private int[] loopEnds = new int[kinds.length];

    private int length;
    private int blockStart;
    private boolean inHandler;

    void move() {
        add(MOVE);
    }

    @SuppressWarnings("EnumOrdinal") // InstructionMix takes the weights by ordinal
    void instruction(Kind kind) {
        add((byte) kind.ordinal());
    }

    private void add(byte kind) {
        if (length == kinds.length) {
            kinds = Arrays.copyOf(kinds, 2 * length);
            loopEnds = Arrays.copyOf(loopEnds, 2 * length);
        }
        kinds[length++] = inHandler ? COLD : kind;
    }

    /** A new basic block begins at this bytecode offset. */
    void label(int offset, boolean handler) {
        positions.put(offset, length);
        blockStart = length;
        inHandler = handler;
    }

    /** The last instruction may jump to this bytecode offset. */
    void jumped(int offset) {
        if (positions.has(offset)) {
            loopEnds[positions.get(offset)] = length;
        }
        blockStart = length;
    }

    /** The last instruction throws. */
    void thrown() {
        for (int i = blockStart; i < length; i++) {
            kinds[i] = COLD;
        }
    }

    /** The mix, once all instructions have been given. */
    InstructionMix mix(String className, String name, MethodFacts facts) {
        long[] weights = new long[KINDS];
        int[] openLoops = new int[DEEPEST_LOOP];
        int depth = 0;
        long total = 0;
        for (int i = 0; i < length; i++) {
            while (depth > 0 && openLoops[depth - 1] <= i) {
                depth--;
            }
            if (loopEnds[i] > 0 && depth < DEEPEST_LOOP) {
                openLoops[depth++] = loopEnds[i];
            }
            long weight = kinds[i] == COLD ? 0 : 1L << (LOOP_SHIFT * depth);
            total += weight;
            if (kinds[i] >= 0) {
                weights[kinds[i]] += weight;
            }
        }
        return InstructionMix.of(shape(className, name, facts, total), onlyCertainFences(weights, facts), total);
    }

    /** A volatile write costs as much as a hundred other instructions, so one that may be skipped must not be guessed at. */
    @SuppressWarnings("EnumOrdinal") // InstructionMix takes the weights by ordinal
    private static long[] onlyCertainFences(long[] weights, MethodFacts facts) {
        if (!facts.singlePath()) {
            weights[Kind.FIELD.ordinal()] += weights[Kind.VOLATILE_WRITE.ordinal()];
            weights[Kind.VOLATILE_WRITE.ordinal()] = 0;
        }
        return weights;
    }

    private static Shape shape(String className, String name, MethodFacts facts, long instructions) {
        if (Intrinsics.isReplaced(className, name, facts)) {
            return facts.loops() ? Shape.INTRINSIC_LOOP : Shape.INTRINSIC;
        }
        if (facts.loops()) {
            return Shape.ORDINARY;
        }
        if (facts.forcedInline) {
            return Shape.FORCED_INLINE;
        }
        return instructions <= ACCESSOR_LENGTH ? Shape.ACCESSOR : Shape.ORDINARY;
    }
}
