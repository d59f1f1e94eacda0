package dev.postage.agent.instrument;

import dev.postage.agent.sites.SiteSource;
import java.util.List;

/** An instrumented class file that still has a placeholder for its class number, with a description of its counters. */
public final class InstrumentedClass {
    private final byte[] classFile;
    private final int numberOffset;
    private final Extent extent;
    private final SiteSource sites;
    private final List<String> tooLarge;
    private final List<Gap> gaps;

    /**
     * @param classFile its bytes, not copied
     * @param numberOffset the offset of the four-byte placeholder; negative if the class has no code
     * @param extent the size of its counters
     * @param sites what each slot counts
     * @param tooLarge methods that would have exceeded 65,535 bytes and were left as they are
     * @param gaps the built-in metrics that a method does not count, because it had no room for their code
     */
    public InstrumentedClass(
            byte[] classFile,
            int numberOffset,
            Extent extent,
            SiteSource sites,
            List<String> tooLarge,
            List<Gap> gaps) {
        this.classFile = classFile;
        this.numberOffset = numberOffset;
        this.extent = extent;
        this.sites = sites;
        this.tooLarge = List.copyOf(tooLarge);
        this.gaps = List.copyOf(gaps);
    }

    /** Returns the class file's bytes, without copying them. */
    public byte[] classFile() {
        return classFile;
    }

    /** Returns a copy that describes the same counters, but has another class file without a placeholder. */
    public InstrumentedClass describing(byte[] other) {
        return new InstrumentedClass(other, -1, extent, sites, tooLarge, gaps);
    }

    /** Returns the offset of the placeholder; negative if the class has no code. */
    public int numberOffset() {
        return numberOffset;
    }

    /** Returns the size of the class's counters. */
    public Extent extent() {
        return extent;
    }

    /** Returns what each slot counts. */
    public SiteSource sites() {
        return sites;
    }

    /** Returns the name and descriptor of each method that was too large to instrument. */
    public List<String> tooLarge() {
        return tooLarge;
    }

    /** Returns the built-in metrics that a method had no room for. */
    public List<Gap> gaps() {
        return gaps;
    }

    /** Writes the class number into the bytes and returns them, without copying. */
    public byte[] withClassNumber(int number) {
        if (numberOffset >= 0) {
            classFile[numberOffset] = (byte) (number >>> 24);
            classFile[numberOffset + 1] = (byte) (number >>> 16);
            classFile[numberOffset + 2] = (byte) (number >>> 8);
            classFile[numberOffset + 3] = (byte) number;
        }
        return classFile;
    }

    /**
     * The size of a class's counters.
     *
     * @param slots length of its page of counters
     * @param methods how many of its methods are counted
     */
    public record Extent(int slots, int methods) {}

    /**
     * A built-in metric that a method does not count.
     *
     * @param metric its number
     * @param method name and descriptor
     */
    public record Gap(int metric, String method) {}
}
