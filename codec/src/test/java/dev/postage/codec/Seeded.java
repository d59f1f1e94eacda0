package dev.postage.codec;

import java.util.Random;
import java.util.SplittableRandom;

/** Checks a property on random input, which is the same in every run. */
public final class Seeded {
    private Seeded() {}

    /** Draws its input from the generator, and asserts something about it. */
    public interface Property {
        void check(Random random) throws Exception;
    }

    /** Checks the property with this many seeds. A failure names its seed, for {@code new Random(seed)}. */
    public static void forAll(int tries, Property property) {
        // with the seeds 0, 1, 2 and so on, the first number of each Random would be almost the same
        SplittableRandom seeds = new SplittableRandom(0);
        for (int i = 0; i < tries; i++) {
            long seed = seeds.nextLong();
            try {
                property.check(new Random(seed));
            } catch (Exception | AssertionError e) {
                throw new AssertionError("Failed with the seed " + seed + ": " + e, e);
            }
        }
    }

    /** Returns a number in this range, which includes both limits. At least one in five is a limit. */
    public static int between(Random random, int min, int max) {
        return switch (random.nextInt(10)) {
            case 0 -> min;
            case 1 -> max;
            default -> random.nextInt(min, max + 1);
        };
    }
}
