package dev.postage.agent.flags;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Finds a text among octets, most of which it never looks at (Horspool's way). */
final class ByteSearch {
    private final byte[] text;
    /** How far the text may move when this octet stands below its last one. */
    private final int[] steps = new int[1 << Byte.SIZE];

    ByteSearch(String text) {
        this.text = text.getBytes(StandardCharsets.US_ASCII);
        int last = this.text.length - 1;
        Arrays.fill(steps, this.text.length);
        for (int i = 0; i < last; i++) {
            steps[this.text[i]] = last - i;
        }
    }

    /**
     * Where the text begins next; -1 when nowhere.
     *
     * @param end behind the last octet that counts
     */
    int next(byte[] octets, int from, int end) {
        int last = text.length - 1;
        int at = from;
        while (at + last < end) {
            if (isAt(octets, at)) {
                return at;
            }
            at += steps[Byte.toUnsignedInt(octets[at + last])];
        }
        return -1;
    }

    private boolean isAt(byte[] octets, int at) {
        int i = text.length - 1;
        while (i >= 0 && octets[at + i] == text[i]) {
            i--;
        }
        return i < 0;
    }
}
