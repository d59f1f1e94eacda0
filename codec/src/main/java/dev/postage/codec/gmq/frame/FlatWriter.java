package dev.postage.codec.gmq.frame;

/**
 * The fast path for generated code to write a flat struct, which is an extensible struct that contains only numbers.
 * Its maximum size is known, so space is checked once and the write position stays in a local variable of the caller.
 * The output is the same as that of the general methods.
 *
 * <p>Between {@link #beginFlat} and {@link #endFlat}, only methods of this class may be called. Each takes the index to
 * write at and returns the next one; none checks its arguments. The caller branches on a number's size, so that the JIT
 * compiler profiles each member separately.
 */
abstract sealed class FlatWriter extends NumberWriter permits Composer {
    private final boolean takesFlat;

    FlatWriter(FrameHeaderLayout layout, boolean framed, int maxDepth) {
        super(layout, framed, maxDepth);
        takesFlat = compact && framed;
    }

    /**
     * For generated code: begins a flat struct.
     *
     * @param longest bytes that it takes at most, with two for each header; up to 4,095
     * @return where its first frame begins; negative if it has to be written from {@link #beginStruct} on
     */
    public final int beginFlat(int longest) {
        if (!takesFlat || isDeepest()) {
            return -1;
        }
        if (mayHaveFrame()) {
            endFrame();
        }
        return hasRoomFor(longest) ? frameStart : -1;
    }

    /**
     * For generated code, after {@link #beginFlat}: how many such structs may be written before {@link #endFlat}, each where the last
     * has ended.
     *
     * @param longest as it was given there
     * @param wanted at least 1
     * @return from 1 to {@code wanted}
     */
    public final int flatRun(int longest, int wanted) {
        int room = roomForRun(longest);
        return (long) longest * wanted <= room ? wanted : room / longest;
    }

    /** For generated code: the unsigned number that an INTEGER is written as. */
    public final long flatSigned(long value) {
        return Vlq.zigzag(value);
    }

    /** For generated code: an unsigned number below 2^14. */
    public final int flatSmall(int at, long value) {
        return Vlq.putSmall(bytes, at, (int) value);
    }

    /** For generated code: one from 2^14 and below 2^28. */
    public final int flatMedium(int at, long value) {
        return Vlq.putMedium(bytes, at, (int) value);
    }

    /** For generated code: one from 2^28. */
    public final int flatLarge(int at, long value) {
        return Vlq.putLarge(bytes, at, value);
    }

    /** For generated code: a REAL. */
    public final int flatReal(int at, double value) {
        LittleEndian.put(bytes, at, Double.doubleToRawLongBits(value));
        return at + Double.BYTES;
    }

    /**
     * For generated code: ends a frame.
     *
     * @param start where it begins
     * @param room bytes that were left there for its header, 1 or 2; the payload moves if that was wrong
     * @param first whether it begins the struct
     * @param last whether it ends it
     */
    public final int flatFrame(int at, int start, int room, boolean first, boolean last) {
        int flags = (first ? FrameHeaderLayout.FIRST : 0) | (last ? FrameHeaderLayout.LAST : 0);
        int size = at - start - room;
        if (size <= FrameHeaderLayout.SMALL_LIMIT) {
            bytes[start] = (byte) (flags | FrameHeaderLayout.SMALL | size);
            return room == 1 ? at : moved(start + room, start + 1, size);
        }
        int behind = room == LONGEST_OPEN_HEADER ? at : moved(start + room, start + LONGEST_OPEN_HEADER, size);
        putLongest(start, flags, size);
        return behind;
    }

    private int moved(int from, int to, int size) {
        System.arraycopy(bytes, from, bytes, to, size);
        return to + size;
    }

    /** For generated code: ends the struct, after its last frame. */
    public final void endFlat(int at) {
        openBehind(at);
    }
}
