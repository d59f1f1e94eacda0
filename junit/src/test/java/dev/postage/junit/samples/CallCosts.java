package dev.postage.junit.samples;

import dev.postage.junit.MessageCost;

/** Looks up one price per message in a new list. Properties make it look up more prices, or keep its old lists. */
class CallCosts {
    private static final int MORE = Integer.getInteger("more.calls", 0);
    private static final boolean LEAKS = Boolean.getBoolean("leaks");
    private static final String PRICES = "dev.postage.junit.samples.CallCosts$Prices";

    static int total;
    static Prices latest;

    @MessageCost(limits = {"calls(" + PRICES + "#objects)<=+0%", "calls(" + PRICES + "#<init>)<=1"})
    void looksUp() {
        latest = new Prices(LEAKS ? latest : null);
        for (int i = 0; i <= MORE; i++) {
            total += latest.objects();
        }
    }

    record Prices(Prices previous) {
        /** Named like a metric, which must not confuse the parser of limits. */
        int objects() {
            return 1;
        }
    }
}
