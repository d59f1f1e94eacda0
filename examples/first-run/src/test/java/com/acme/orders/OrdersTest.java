package com.acme.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrdersTest {
    private static final String ORDER = "{\"sku\": \"%s\", \"quantity\": 2, \"coupon\": \"%s\"}";

    @ParameterizedTest
    @CsvSource({"TEA-1042, WELCOME, 10", "TEA-1042, 25, 25", "MUG-0007, EXPIRED, 0", "POT-0300, 5, 5"})
    void confirmsAnOrder(String sku, String coupon, int discount) {
        assertEquals("2 of " + sku + ", " + discount + " % off", Orders.handle(ORDER.formatted(sku, coupon)));
    }

    @ParameterizedTest
    @CsvSource({"tea-1042", "TEA-42", "TEA1042"})
    void refusesAnUnknownProduct(String sku) {
        assertEquals("Unknown product", Orders.handle(ORDER.formatted(sku, "WELCOME")));
    }
}
