package dev.postage.junit.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.postage.junit.MessageCost;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests of several shapes, each of which allocates an array of another size. */
class ShapeCosts extends ShapeContract {
    /** A composed annotation. */
    @Retention(RetentionPolicy.RUNTIME)
    @MessageCost(objects = "1", messages = 10)
    @interface OneObject {}

    @OneObject
    void overloaded() {
        last = new byte[8];
    }

    @OneObject
    void overloaded(TestInfo unused) {
        last = new byte[16];
    }

    /** Each message drains its buffer, and the measured JVM gets the buffers in another order. */
    @ParameterizedTest
    @MethodSource("buffers")
    @OneObject
    void drains(ByteBuffer buffer) {
        assertEquals(0, buffer.position());
        last = new byte[buffer.remaining()];
        buffer.position(buffer.limit());
    }

    static Stream<Named<ByteBuffer>> buffers() {
        Named<ByteBuffer> small = Named.of("small", ByteBuffer.allocate(32));
        Named<ByteBuffer> large = Named.of("large", ByteBuffer.allocate(400));
        return System.getProperty("dev.postage.junit.messages") == null
                ? Stream.of(small, large)
                : Stream.of(large, small);
    }
}

/** Passes a nested class on to its subclasses. */
abstract class ShapeContract {
    static byte[] last = new byte[0];

    @Nested
    class Inherited {
        @ShapeCosts.OneObject
        void nested() {
            last = new byte[24];
        }
    }
}
