package dev.postage.agent.counts;

/**
 * What kinds of instructions a method executes, as estimated from its bytecode. The agent counts only a method's total, so the
 * estimate of time divides that total by these shares.
 *
 * <p>Counting each kind separately would slow down every method.
 *
 * @param bits six bits for the share of each {@link Kind}, lowest first, and then three for the {@link Shape}
 */
@SuppressWarnings("EnumOrdinal") // the order of both enums is part of the file format
public record InstructionMix(long bits) {
    /** The sum of all shares, including that of the {@linkplain #moves() moves}. */
    public static final int WHOLE = 64;

    private static final int SHARE_BITS = 6;
    private static final int MOST = (1 << SHARE_BITS) - 1;
    private static final int SHAPE_SHIFT = SHARE_BITS * Kind.values().length;
    private static final Shape[] SHAPES = Shape.values();

    /** A kind of instruction that needs machine code of its own. */
    public enum Kind {
        /** Arithmetic, comparisons and conversions. */
        ARITHMETIC,
        /** A division or remainder by something other than a constant. */
        DIVISION,
        /** Reading or writing a field. */
        FIELD,
        /** Reading or writing an array element. */
        ARRAY,
        /** A conditional jump or a switch. */
        BRANCH,
        /** A call of a static method, a constructor or a private method. */
        DIRECT_CALL,
        /** A call of an overridable method of a class. */
        VIRTUAL_CALL,
        /** A call through an interface. */
        INTERFACE_CALL,
        /** A cast or {@code instanceof}. */
        TYPE_CHECK,
        /** Writing a volatile field, in every call of a method or in every pass of a loop. */
        VOLATILE_WRITE
    }

    /** What the optimising JIT compiler makes of the method as a whole. */
    public enum Shape {
        /** None of the others. */
        ORDINARY,
        /** So small that it is always inlined. */
        ACCESSOR,
        /** JDK code that must be inlined and largely folds away, such as that of method handles and {@code VarHandle}s. */
        FORCED_INLINE,
        /** Replaced with a few machine instructions. */
        INTRINSIC,
        /** A loop that is replaced with vector instructions or handwritten code. */
        INTRINSIC_LOOP
    }

    /**
     * Computes a mix.
     *
     * @param weights how often each kind is expected to run, by ordinal
     * @param total the sum of those weights and that of the moves
     */
    public static InstructionMix of(Shape shape, long[] weights, long total) {
        long bits = (long) shape.ordinal() << SHAPE_SHIFT;
        long left = MOST;
        for (int kind = 0; kind < weights.length && total > 0; kind++) {
            long share = Math.min(left, (WHOLE * weights[kind] + total / 2) / total);
            bits |= share << (SHARE_BITS * kind);
            left -= share;
        }
        return new InstructionMix(bits);
    }

    /** The share of a kind, from 0 to 63. */
    public int share(Kind kind) {
        return (int) (bits >>> (SHARE_BITS * kind.ordinal())) & MOST;
    }

    /** The share of the instructions that only move values between local variables and the stack, jump or return. */
    public int moves() {
        int moves = WHOLE;
        for (int shift = 0; shift < SHAPE_SHIFT; shift += SHARE_BITS) {
            moves -= (int) (bits >>> shift) & MOST;
        }
        return moves;
    }

    /** The shape of the method. */
    public Shape shape() {
        return SHAPES[(int) (bits >>> SHAPE_SHIFT)];
    }

    static InstructionMix read(BlockInput payload) throws CountsFormatException {
        int start = payload.position();
        InstructionMix mix = new InstructionMix(payload.number("an instruction mix"));
        if (mix.moves() < 0 || mix.bits >>> SHAPE_SHIFT >= SHAPES.length) {
            throw new CountsFormatException(start, "this is not a valid instruction mix");
        }
        return mix;
    }
}
