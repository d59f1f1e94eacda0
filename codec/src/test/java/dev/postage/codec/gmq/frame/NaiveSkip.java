package dev.postage.codec.gmq.frame;

/** A second way to find the end of an extensible struct: by recursion, where the parser counts. */
public final class NaiveSkip {
    /** What is returned for bytes that are malformed. */
    public static final int MALFORMED = -1;

    private final FrameHeaderLayout layout;
    private final byte[] bytes;
    private int at;
    private int flags;
    private int size;

    private NaiveSkip(FrameHeaderLayout layout, byte[] bytes, int at) {
        this.layout = layout;
        this.bytes = bytes;
        this.at = at;
    }

    /** The index behind the struct that begins at an index. */
    public static int end(FrameHeaderLayout layout, byte[] bytes, int from) {
        NaiveSkip skip = new NaiveSkip(layout, bytes, from);
        boolean begins;
        do {
            begins = skip.frame();
        } while (begins && skip.flags == 0 && skip.size == 0);
        return begins && skip.flags >= 2 && skip.rest(1) ? skip.at : MALFORMED;
    }

    /** Whether all frames of the struct whose first one was just read are well. */
    private boolean rest(int depth) {
        if (depth > ParserLimits.DEFAULT.maxDepth()) {
            return false;
        }
        boolean last = flags % 2 == 1;
        while (!last) {
            if (!frame()) {
                return false;
            }
            if (flags >= 2) {
                if (!rest(depth + 1)) {
                    return false;
                }
            } else {
                last = flags == 1;
            }
        }
        return true;
    }

    /** Reads a header by division, where the parser uses masks, and passes the payload. */
    private boolean frame() {
        if (at >= bytes.length) {
            return false;
        }
        int header = next();
        flags = header / 64;
        boolean compact = layout == FrameHeaderLayout.COMPACT;
        int fieldBit = compact ? 16 : 32;
        long length;
        if (compact && header / 32 % 2 == 1) {
            length = header % 32;
        } else if (header / fieldBit % 2 == 1) {
            length = groups(header % fieldBit);
        } else if (at < bytes.length) {
            length = header % 32 * 256L + next();
        } else {
            return false;
        }
        if (length < 0 || length > bytes.length - at) {
            return false;
        }
        size = (int) length;
        at += size;
        return true;
    }

    private long groups(int firstBits) {
        long length = firstBits;
        for (int i = 1; i < 5 && at < bytes.length; i++) {
            int group = next();
            length = length * 128 + group % 128;
            if (group < 128) {
                return length == 0 || length > ParserLimits.DEFAULT.maxFieldFrame() ? MALFORMED : length;
            }
        }
        return MALFORMED;
    }

    private int next() {
        return Byte.toUnsignedInt(bytes[at++]);
    }
}
