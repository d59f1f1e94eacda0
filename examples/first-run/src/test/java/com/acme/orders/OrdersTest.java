package com.acme.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrdersTest {
    private static final LocalDate DELIVERY = LocalDate.of(2025, 3, 14);

    @ParameterizedTest
    @CsvSource({"TEA-1042, WELCOME, 10", "TEA-1042, 25, 25", "MUG-0007, EXPIRED, 0", "POT-0300, 5, 5"})
    void confirmsAnOrder(String sku, String coupon, int discount) {
        assertEquals(sku + " is due 14.03.2025, " + discount + " % off", Orders.confirm(sku, coupon, DELIVERY));
    }

    @ParameterizedTest
    @CsvSource({"tea-1042", "TEA-42", "TEA1042"})
    void refusesAnUnknownProduct(String sku) {
        assertEquals("Unknown product", Orders.confirm(sku, "WELCOME", DELIVERY));
    }
}
