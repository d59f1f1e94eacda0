package dev.postage.junit.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.postage.junit.MessageCost;
import java.util.Locale;

/** A test whose success depends on how its JVM was started. */
class LauncherCosts {
    @MessageCost(messages = 10)
    void needsTurkish() {
        assertEquals("tr", Locale.getDefault().getLanguage());
    }
}
