package dev.postage.junit.samples;

import dev.postage.junit.MessageCost;

/** Looks up one price per message, and another one for each that a property asks for. */
class CallCosts {
    private static final int MORE = Integer.getInteger("more.calls", 0);
    private static final String PRICES = "dev.postage.junit.samples.CallCosts$Prices";

    static int total;

    @MessageCost(
            messages = 10,
            limits = {"calls(" + PRICES + "#objects)<=+0%", "calls(" + PRICES + "#<init>)<=1"})
    void looksUp() {
        Prices prices = new Prices();
        for (int i = 0; i <= MORE; i++) {
            total += prices.objects();
        }
    }

    static final class Prices {
        /** Named like a metric, which must not confuse the parser of limits. */
        int objects() {
            return 1;
        }
    }
}
