package dev.postage.junit.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.postage.junit.MessageCost;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests whose cost or success depends on how their JVM was started. */
class LauncherCosts {
    private static final int MORE = Integer.getInteger("more.arrays", 0);
    static byte[] last = new byte[0];

    private int size;
    private int arrays;

    @RegisterExtension
    final BeforeEachCallback configured = context -> size =
            context.getConfigurationParameter("frame.size", Integer::parseInt).orElse(64);

    /** One more array with assertions, and one more outside English. */
    @BeforeEach
    void countArrays() {
        arrays = 1
                + MORE
                + (LauncherCosts.class.desiredAssertionStatus() ? 1 : 0)
                + (Locale.getDefault().getLanguage().equals("en") ? 0 : 1);
    }

    @MessageCost(messages = 10)
    void allocates() {
        for (int i = 0; i < arrays; i++) {
            last = new byte[size];
        }
    }

    @MessageCost(messages = 10)
    void needsTurkish() {
        assertEquals("tr", Locale.getDefault().getLanguage());
    }
}
