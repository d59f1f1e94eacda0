package dev.postage.codec.gmq.frame;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Vectors and short texts are written in one pass, to the bytes that they have piece by piece. */
class ShortWaysTest {
    @Test
    void vectorsHaveTheBytesOfTheirElements() {
        Random random = new Random(1);
        for (int round = 0; round < 400; round++) {
            int size = round % 20 == 0 ? 3_000 : random.nextInt(12);
            List<Long> numbers = random.longs(size)
                    .mapToObj(bits -> bits >>> random.nextInt(Long.SIZE))
                    .toList();
            List<Double> reals = numbers.stream().map(Long::doubleValue).toList();
            assertSame(round, out -> out.unsignedVector(numbers), out -> counted(out, numbers, out::unsigned));
            assertSame(round, out -> out.signedVector(numbers), out -> counted(out, numbers, out::signed));
            assertSame(round, out -> out.realVector(reals), out -> counted(out, reals, out::real));
        }
    }

    @Test
    void textsHaveTheBytesOfTheirUtf8() {
        for (int length = 0; length < 135; length++) {
            // the low byte of the last one is that of an A
            for (String last : List.of("", "\u007f", "\u0080", "\u0141")) {
                String text = "x".repeat(length) + last;
                assertSame(length, out -> out.text(text), out -> out.blob(text.getBytes(StandardCharsets.UTF_8)));
            }
        }
    }

    private static <T> void counted(Composer out, List<T> values, Consumer<T> one) {
        out.count(values.size());
        values.forEach(one);
    }

    /** At the begin of a frame, near its end, and behind a value that waits for its own; what lies behind the message is compared too. */
    private static void assertSame(int round, Consumer<Composer> way, Consumer<Composer> reference) {
        for (FrameHeaderLayout layout : FrameHeaderLayout.values()) {
            for (int before : new int[] {0, layout.openLimit() - round % 150 - 3, layout.openLimit() + 1}) {
                Consumer<Composer> start = out -> out.blob(new byte[before]);
                assertThat(Arrays.mismatch(
                                inArray(layout, start.andThen(way)), inArray(layout, start.andThen(reference))))
                        .as("first difference in round %d behind %d", round, before)
                        .isEqualTo(-1);
                assertThat(inStream(layout, start.andThen(way))).isEqualTo(inStream(layout, start.andThen(reference)));
            }
        }
    }

    private static byte[] inArray(FrameHeaderLayout layout, Consumer<Composer> values) {
        byte[] target = new byte[40_000];
        Arrays.fill(target, (byte) 0x55);
        Composer out = new Composer(layout);
        out.to(target, 0, target.length);
        values.accept(out);
        out.finish();
        return target;
    }

    private static byte[] inStream(FrameHeaderLayout layout, Consumer<Composer> values) {
        ByteArrayOutputStream target = new ByteArrayOutputStream();
        Composer out = new Composer(layout);
        out.to(target);
        values.accept(out);
        out.finish();
        return target.toByteArray();
    }
}
