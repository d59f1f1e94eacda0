package dev.postage.agent.instrument.classfile;

import java.util.Arrays;

/**
 * A map from bytecode offsets to non-negative integers, backed by an array for the same reason as {@link OffsetSet}.
 */
public final class OffsetIntMap {
    private static final int FEW = 64;

    /** For each offset, the value plus one; 0 if there is none. */
    private int[] numbers = new int[FEW];

    public void put(int offset, int number) {
        if (offset >= numbers.length) {
            numbers = Arrays.copyOf(numbers, Math.max(offset + 1, 2 * numbers.length));
        }
        numbers[offset] = number + 1;
    }

    public boolean has(int offset) {
        return offset < numbers.length && numbers[offset] != 0;
    }

    /**
     * The value at an offset.
     *
     * @param offset must be in the map
     */
    public int get(int offset) {
        return numbers[offset] - 1;
    }
}
