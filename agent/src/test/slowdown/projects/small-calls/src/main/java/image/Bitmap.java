package image;

import java.util.Random;

/** A square of random black and white pixels, which is read through tiny accessors. */
public final class Bitmap {
    private final int size;
    private final long[] words;

    public Bitmap(int size, long seed) {
        this.size = size;
        words = new Random(seed).longs(size * size / Long.SIZE).toArray();
    }

    public int size() {
        return size;
    }

    public boolean isBlack(int x, int y) {
        int index = y * size + x;
        return (words[index >> 6] >>> index & 1) != 0;
    }

    /** How many black pixels have a black neighbour on the left or above. */
    public int joinedPixels() {
        int joined = 0;
        for (int y = 1; y < size(); y++) {
            for (int x = 1; x < size(); x++) {
                joined += isBlack(x, y) && (isBlack(x - 1, y) || isBlack(x, y - 1)) ? 1 : 0;
            }
        }
        return joined;
    }
}
