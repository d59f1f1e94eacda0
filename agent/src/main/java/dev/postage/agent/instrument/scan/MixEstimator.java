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

    @SuppressWarnings("EnumOrdinal") // InstructionMix takes the weights by ordinal
    private static final int FENCE = Kind.VOLATILE_WRITE.ordinal();

    @SuppressWarnings("EnumOrdinal")
    private static final int FIELD = Kind.FIELD.ordinal();

    private static final byte MOVE = -1;
    private static final byte COLD = -2;

    private final OffsetIntMap positions = new OffsetIntMap();

    /** For each instruction, the ordinal of its kind, {@link #MOVE} or {@link #COLD}. */
    private byte[] kinds = new byte[32];

    /** For each instruction that heads a loop, the position after the loop; otherwise 0. */
    private int[] loopEnds = new int[kinds.length];

    /** Pairs of the position of a jump and the bytecode offset of its target. */
    private int[] jumps = new int[8];

    private int jumpsUsed;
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
        if (jumpsUsed == jumps.length) {
            jumps = Arrays.copyOf(jumps, 2 * jumpsUsed);
        }
        jumps[jumpsUsed++] = length - 1;
        jumps[jumpsUsed++] = offset;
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
            // a volatile write costs as much as a hundred other instructions, so one that may be skipped must not be
            // guessed at
            if (kinds[i] == FENCE && !facts.singlePath() && (depth == 0 || mayBeSkipped(i))) {
                weights[FIELD] += weight;
            } else if (kinds[i] >= 0) {
                weights[kinds[i]] += weight;
            }
        }
        return InstructionMix.of(shape(className, name, facts, total), weights, total);
    }

    /** Whether a jump can pass over an instruction, other than by leaving a loop that it is in. */
    private boolean mayBeSkipped(int position) {
        for (int i = 0; i < jumpsUsed && jumps[i] < position; i += 2) {
            int target = positions.get(jumps[i + 1]);
            boolean continues = target <= jumps[i] && loopEnds[target] > position;
            if (continues || (target > position && !leavesLoop(jumps[i], target, position))) {
                return true;
            }
        }
        return false;
    }

    private boolean leavesLoop(int jump, int target, int position) {
        for (int head = jump; head >= 0; head--) {
            if (loopEnds[head] > position && loopEnds[head] <= target) {
                return true;
            }
        }
        return false;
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
