package dev.postage.agent.instrument;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.InstructionMix;
import dev.postage.agent.counts.InstructionMix.Kind;
import dev.postage.agent.counts.InstructionMix.Shape;
import dev.postage.agent.instrument.plan.CounterLayout;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.instrument.plan.DeliveryPoints;
import dev.postage.agent.instrument.plan.SampleDeliveryPoints;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import net.bytebuddy.jar.asm.Type;
import org.junit.jupiter.api.Test;

class InstructionMixTest {
    @Test
    void aMethodWithoutBranchesHasItsExactShares() {
        // nine instructions: getfield, iaload, idiv, iadd, four loads and the return
        InstructionMix mix = mix(Sample.class, "quotient");

        assertThat(mix.share(Kind.FIELD)).isEqualTo(7);
        assertThat(mix.share(Kind.ARRAY)).isEqualTo(7);
        assertThat(mix.share(Kind.DIVISION)).isEqualTo(7);
        assertThat(mix.share(Kind.ARITHMETIC)).isEqualTo(7);
        assertThat(mix.moves()).isEqualTo(36);
        assertThat(mix.shape()).isEqualTo(Shape.ACCESSOR);
    }

    @Test
    void aDivisionByAConstantIsArithmetic() {
        assertThat(mix(Sample.class, "tenth").share(Kind.DIVISION)).isZero();
        assertThat(mix(Sample.class, "tenth").share(Kind.ARITHMETIC)).isEqualTo(16);
    }

    @Test
    void codeThatThrowsIsLeftOut() {
        InstructionMix mix = mix(Sample.class, "checked");

        assertThat(mix.share(Kind.BRANCH)).isEqualTo(16);
        assertThat(mix.moves()).isEqualTo(48);
    }

    @Test
    void aLoopOutweighsTheCodeAroundIt() {
        InstructionMix mix = mix(Sample.class, "sum");

        assertThat(mix.shape()).isEqualTo(Shape.ORDINARY);
        assertThat(mix.share(Kind.ARRAY)).isEqualTo(5);
        assertThat(mix.share(Kind.BRANCH)).isEqualTo(5);
    }

    @Test
    void aVolatileWriteCountsOnlyIfItAlwaysHappens() {
        assertThat(mix(Sample.class, "publish").share(Kind.VOLATILE_WRITE)).isEqualTo(16);
        assertThat(mix(Sample.class, "lazily").share(Kind.VOLATILE_WRITE)).isZero();
        assertThat(mix(Sample.class, "publishEach").share(Kind.VOLATILE_WRITE)).isPositive();
        assertThat(mix(Sample.class, "publishSome").share(Kind.VOLATILE_WRITE)).isZero();
    }

    @Test
    void recognisesWhatTheJitReplacesOrInlines() {
        assertThat(mix(Long.class, "bitCount").shape()).isEqualTo(Shape.INTRINSIC);
        assertThat(mix(Objects.class, "checkIndex").shape()).isEqualTo(Shape.FORCED_INLINE);
        assertThat(mix("java/lang/StringLatin1", "equals").shape()).isEqualTo(Shape.INTRINSIC_LOOP);
        assertThat(mix(ByteBuffer.class, "order").shape()).isEqualTo(Shape.ACCESSOR);
        // marked as an intrinsic, but only for removing boxes
        assertThat(mix(Boolean.class, "valueOf").shape()).isEqualTo(Shape.ACCESSOR);
    }

    @Test
    void sharesNeverExceedTheWhole() {
        long[] weights = new long[Kind.values().length];
        Arrays.fill(weights, 0, 6, 1);

        assertThat(InstructionMix.of(Shape.ORDINARY, weights, 6).moves()).isEqualTo(1);
        assertThat(InstructionMix.of(Shape.INTRINSIC_LOOP, new long[weights.length], 0)
                        .moves())
                .isEqualTo(InstructionMix.WHOLE);
    }

    private static InstructionMix mix(Class<?> type, String method) {
        return mix(Type.getInternalName(type), method);
    }

    private static InstructionMix mix(String className, String method) {
        DeliveryPoints none = SampleDeliveryPoints.none();
        try (InputStream in = ClassLoader.getSystemResourceAsStream(className + ".class")) {
            return new ClassInstrumenter(none, CountingUnit.INSTRUCTIONS, CounterLayout.PAGES, false, false, List.of())
                    .instrument(in.readAllBytes()).sites().sites().methods().stream()
                            .filter(site -> site.name().equals(method))
                            .map(site -> new InstructionMix(site.mix()))
                            .findFirst()
                            .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static final class Sample {
        final int[] numbers = {1};
        volatile String name;

        int quotient(int index, int divisor) {
            return numbers[index] / divisor + index;
        }

        int tenth(int number) {
            return number / 10;
        }

        int checked(int number) {
            if (number < 0) {
                throw new IllegalArgumentException(String.valueOf(number / numbers.length));
            }
            return number;
        }

        long sum(long[] values, int count) {
            long sum = 0;
            for (int i = 0; i < count; i++) {
                sum += values[i];
            }
            return sum;
        }

        void publish(String value) {
            name = value;
        }

        void publishEach(String[] all) {
            for (String each : all) {
                name = each;
            }
        }

        void publishSome(String[] all) {
            for (String each : all) {
                if (each == null) {
                    continue;
                }
                name = each;
            }
        }

        void lazily() {
            if (name == null) {
                name = "";
            }
        }
    }
}
