package dev.postage.junit.samples;

import dev.postage.junit.MessageCost;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a frame costs: one array, and another one for each that a property asks for. */
class FrameCosts {
    /** Assertions and a language other than English add an array each, to show if they reach the measured JVM. */
    private static final int MORE = Integer.getInteger("more.arrays", 0)
            + (FrameCosts.class.desiredAssertionStatus() ? 1 : 0)
            + (Locale.getDefault().getLanguage().equals("en") ? 0 : 1);

    static byte[] last = new byte[0];
    private static int size;

    @RegisterExtension
    static final BeforeEachCallback CONFIGURATION = context -> size =
            context.getConfigurationParameter("frame.size", Integer::parseInt).orElse(64);

    private int[] made = new int[0];

    @BeforeEach
    void make() {
        made = new int[1_000];
    }

    @AfterEach
    void requireOneMessage() {
        if (made[0] != 1) {
            throw new IllegalStateException(made[0] + " messages in one life cycle");
        }
    }

    @MessageCost(objects = "1", bytes = "80")
    void frame() {
        made[0]++;
        allocate();
    }

    @MessageCost(objects = "+0%", inside = "dev.postage.junit.samples.FrameCosts#allocate")
    void growth() {
        made[0] = "nothing of this counts".length() / 22;
        allocate();
    }

    static void allocate() {
        last = new byte[size];
        for (int i = 0; i < MORE; i++) {
            last = new byte[size];
        }
    }

    @Nested
    class Inner {
        @MessageCost(objects = "0", bytes = "+0%", messages = 10)
        void named(TestInfo info) {
            made[0] += info.getDisplayName().isEmpty() ? 2 : 1;
        }
    }
}
