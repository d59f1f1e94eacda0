package dev.postage.report.cost.size;

import static dev.postage.report.cost.size.Programs.curve;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Classifies random programs. Each has its own seed, which a failure names. */
class ScalingPropertiesTest {
    private static final int PROGRAMS = 300;
    private static final List<List<Long>> SIZES =
            List.of(Programs.DOUBLING, List.of(10L, 25L, 50L, 100L), List.of(100L, 200L, 400L, 800L));

    @Test
    void growingArraysAreNotQuadratic() {
        forSeeds(PROGRAMS, (random, sizes) -> assertNotQuadratic(curve("bytes", sizes, List.of(growingArray(random)))));
    }

    @Test
    void thresholdsAreNotQuadratic() {
        forSeeds(
                PROGRAMS,
                (random, sizes) ->
                        assertNotQuadratic(curve("instructions", sizes, List.of(threshold(random), digits(random)))));
    }

    @Test
    void chanceEventsAreNotQuadratic() {
        forSeeds(
                PROGRAMS,
                (random, sizes) -> assertNotQuadratic(curve("instructions", sizes, List.of(chanceEvents(random)))));
    }

    @Test
    void aNoisyServiceIsLinearUntilOneMethodIsQuadratic() {
        forSeeds(PROGRAMS / 25, (random, sizes) -> {
            List<LongUnaryOperator> methods = service(random, 300);
            Curve before = curve("instructions", sizes, methods);
            methods.add(0, n -> 11 * n * (n - 1) / 2);
            Curve after = curve("instructions", sizes, methods);

            assertThat(before.complexity()).contains(Complexity.LINEAR);
            assertThat(after.atLeast()).isEqualTo(Complexity.QUADRATIC).isGreaterThan(before.atMost());
            assertThat(after.contributors().methods().get(0).method().name()).isEqualTo("m0");
            assertPredicts(after, methods);
        });
    }

    @Test
    void noiseAloneIsConstant() {
        forSeeds(
                PROGRAMS / 25,
                (random, sizes) -> assertThat(
                                curve("instructions", sizes, service(random, 0)).complexity())
                        .contains(Complexity.CONSTANT));
    }

    @Test
    void aHarmlessEditDoesNotProveAnotherClass() {
        forSeeds(PROGRAMS, (random, sizes) -> {
            Curve before = curve("instructions", sizes, List.of(n -> 200 * n));
            Curve after = curve(
                    "instructions",
                    sizes,
                    List.of(n -> 200 * n, digits(random), threshold(random), chanceEvents(random)));
            assertThat(after.atLeast()).as("%s", after.points()).isLessThanOrEqualTo(before.atMost());
        });
    }

    @Test
    void anyCountsGiveBoundsThatEncloseTheClass() {
        forSeeds(PROGRAMS, (random, sizes) -> {
            LongUnaryOperator wild = n -> random.nextLong(1L << random.nextInt(40)) - random.nextInt(3);
            Curve curve = curve("blocks", sizes, Collections.nCopies(random.nextInt(1, 3), wild));
            assertThat(curve.complexity().orElse(curve.atLeast())).isBetween(curve.atLeast(), curve.atMost());
            curve.formula()
                    .ifPresent(formula -> assertThat(formula.at(Long.MAX_VALUE)).isNotNegative());
        });
    }

    private static void forSeeds(int seeds, BiConsumer<SplittableRandom, List<Long>> check) {
        List<String> failures = new ArrayList<>();
        for (int seed = 0; seed < seeds; seed++) {
            try {
                check.accept(new SplittableRandom(seed), SIZES.get(seed % SIZES.size()));
            } catch (AssertionError e) {
                failures.add("seed " + seed + ": " + e.getMessage());
            }
        }
        assertThat(failures).isEmpty();
    }

    private static void assertNotQuadratic(Curve curve) {
        assertThat(curve.complexity().orElse(curve.atLeast()))
                .as("%s", curve.points())
                .isLessThan(Complexity.QUADRATIC);
    }

    private static void assertPredicts(Curve curve, List<LongUnaryOperator> methods) {
        long size = 10 * curve.points().get(3).size();
        long real =
                methods.stream().mapToLong(method -> method.applyAsLong(size)).sum();
        assertThat(curve.formula().orElseThrow().at(size).longValue()).isCloseTo(real, withinPercentage(20));
    }

    /** The bytes of all arrays of a buffer that grows by half or doubles, and of other arrays from the same method. */
    private static LongUnaryOperator growingArray(SplittableRandom random) {
        int initial = random.nextInt(2, 1 << random.nextInt(3, 13));
        int perItem = random.nextInt(1, 200);
        int divisor = random.nextInt(1, 3);
        int others = random.nextBoolean() ? 0 : random.nextInt(100);
        return n -> {
            long bytes = others * n;
            for (long capacity = initial; capacity < n * perItem; bytes += 16 + capacity) {
                capacity += capacity / divisor;
            }
            return bytes;
        };
    }

    /** From some size on, either the further items or all of them cost more. */
    private static LongUnaryOperator threshold(SplittableRandom random) {
        int from = random.nextInt(2, 1 << random.nextInt(5, 10));
        int below = random.nextBoolean() ? 0 : random.nextInt(200);
        int extra = random.nextInt(1, 500);
        int exempt = random.nextBoolean() ? from : 0;
        return n -> below * n + (n > from ? extra * (n - exempt) : 0);
    }

    private static LongUnaryOperator digits(SplittableRandom random) {
        int stride = random.nextInt(1, 50);
        int perDigit = random.nextInt(5, 60);
        return n -> perDigit
                * LongStream.range(0, n)
                        .map(i -> Long.toString(i * stride).length())
                        .sum();
    }

    /** Some items collide in a hash table, or pass a filter. */
    private static LongUnaryOperator chanceEvents(SplittableRandom random) {
        long seed = random.nextLong();
        double chance = random.nextDouble(0.6);
        int perEvent = random.nextInt(5, 400);
        return n -> perEvent
                * new SplittableRandom(seed)
                        .doubles(n)
                        .filter(draw -> draw < chance)
                        .count();
    }

    /** Of 2,000 methods, some vary by 3 %, and some by half, as a selector loop does. */
    private static List<LongUnaryOperator> service(SplittableRandom random, int mostPerItem) {
        List<LongUnaryOperator> methods = new ArrayList<>();
        for (int i = 0; i < 2000; i++) {
            int constant = random.nextInt(3000);
            int perItem = random.nextBoolean() ? 0 : random.nextInt(mostPerItem + 1);
            double noise = i % 50 == 0 ? 0.5 : i % 3 == 0 ? 0.03 : 0;
            methods.add(n -> Math.round((double) (constant + perItem * n) * (1 + noise * random.nextDouble(-1, 1))));
        }
        return methods;
    }
}
