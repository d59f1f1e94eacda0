package com.acme.quotes;

import jakarta.enterprise.context.ApplicationScoped;

/** Prices parcels. */
@ApplicationScoped
public class Quotes {
    public record Quote(int grams, int cents) {}

    public Quote of(int grams) {
        int cents = 300 + grams / 10;
        return new Quote(grams, cents);
    }
}
