package dev.postage.junit.samples;

import dev.postage.junit.MessageCost;
import java.nio.channels.OverlappingFileLockException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests that cannot be measured. */
class WrongCosts {
    private static int runs;

    @Test
    @MessageCost
    void twice() {}

    @MessageCost(messages = 50)
    void fifty() {}

    @MessageCost(inside = "dev.postage.junit.samples.WrongCosts#meant")
    void misspelt() {}

    @MessageCost(objects = "few")
    void few() {}

    @MessageCost(inside = "dev.postage.junit.samples.FrameCosts#allocate", messages = 10)
    void neverCalled() {}

    /** Its setup fails in the measured JVM alone. */
    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class Setup {
        @BeforeAll
        void lock() {
            if (System.getProperty("dev.postage.junit.messages") != null) {
                throw new IllegalStateException("cannot start", new OverlappingFileLockException());
            }
        }

        @MessageCost(messages = 10)
        void locked() {}
    }

    @MessageCost
    void once() {
        if (++runs > 1) {
            throw new IllegalStateException("run " + runs + " of what works once");
        }
    }
}
