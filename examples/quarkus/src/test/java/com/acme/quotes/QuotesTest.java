package com.acme.quotes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.postage.junit.MessageCost;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
class QuotesTest {
    @Inject
    Quotes quotes;

    @ParameterizedTest
    @CsvSource("2000, 500")
    @MessageCost(objects = "1", inside = "com.acme.quotes.Quotes#of")
    void prices(int grams, int cents) {
        assertEquals(cents, quotes.of(grams).cents());
    }
}
