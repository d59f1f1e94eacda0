package dev.postage.report.sample;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Random input for testing a property, with many edge cases. It is the same in every run. Not thread-safe. */
public final class RandomInput {
    /** Control characters, the limits of each length in UTF-8, surrogates, and characters that end a line or are invisible. */
    private static final String ODD_CHARACTERS =
            "\0\t\n\r \u007F\u0080\u0085\u00A0\u07FF\u0800\u2028\uD800\uDBFF\uDC00\uDFFF\uFEFF\uFFFE\uFFFF";

    private final RandomGenerator random;

    /** Returns the same input for the same seed, so a failure can be repeated on its own. */
    public RandomInput(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Draws some input, and asserts something about it. */
    public interface Property {
        void check(RandomInput input) throws Exception;
    }

    /** Checks the property with this many seeds. A failure names its seed. */
    public static void forAll(int tries, Property property) {
        for (int seed = 0; seed < tries; seed++) {
            try {
                property.check(new RandomInput(seed));
            } catch (Exception | AssertionError e) {
                throw new AssertionError("Failed with the seed " + seed + ": " + e, e);
            }
        }
    }

    public boolean nextBoolean() {
        return random.nextBoolean();
    }

    /** Returns a number below the bound and not below 0. All are equally likely. */
    public int index(int bound) {
        return random.nextInt(bound);
    }

    /** Like {@link #longBetween}. */
    public int intBetween(int min, int max) {
        return (int) longBetween(min, max);
    }

    /** Returns a number in this range, which includes both limits. The limits and numbers near 0 are frequent. */
    public long longBetween(long min, long max) {
        long number = switch (random.nextInt(8)) {
            case 0 -> oneOf(List.of(min, min + 1, max - 1, max));
            case 1 -> random.nextLong(-2, 3);
            // short numbers are as likely as long ones
            case 2, 3, 4 -> random.nextLong() >> random.nextInt(Long.SIZE);
            default -> random.nextLong();
        };
        if (number >= min && number <= max) {
            return number;
        }
        return min + Long.remainderUnsigned(random.nextLong(), max - min + 1);
    }

    public <T> T oneOf(List<T> choices) {
        return choices.get(index(choices.size()));
    }

    public <T> List<T> list(int minSize, int maxSize, Supplier<T> element) {
        List<T> list = new ArrayList<>();
        for (int i = intBetween(minSize, maxSize); i > 0; i--) {
            list.add(element.get());
        }
        return list;
    }

    public <K, V> Map<K, V> map(int maxSize, Supplier<K> key, Supplier<V> value) {
        Map<K, V> map = new HashMap<>();
        for (K each : list(0, maxSize, key)) {
            map.put(each, value.get());
        }
        return map;
    }

    /** Returns a string of these characters. */
    public String textOf(String characters, int minLength, int maxLength) {
        return String.join(
                "", list(minLength, maxLength, () -> String.valueOf(characters.charAt(index(characters.length())))));
    }

    /** Returns a string of any characters, including lone surrogates. */
    public String text(int minLength, int maxLength) {
        return String.join("", list(minLength, maxLength, () -> String.valueOf(character())));
    }

    private char character() {
        return switch (random.nextInt(4)) {
            case 0 -> ODD_CHARACTERS.charAt(index(ODD_CHARACTERS.length()));
            case 1 -> (char) index(Character.MAX_VALUE + 1);
            default -> (char) index(128);
        };
    }
}
