package com.acme.orders;

import com.google.gson.Gson;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Confirms orders that arrive as JSON. */
public final class Orders {
    private static final Logger LOG = Logger.getLogger("orders");
    private static final Gson GSON = new Gson();

    record Order(String sku, int quantity, String coupon) {}

    /** Handles as many orders as its argument says. */
    public static void main(String[] args) {
        int messages = Integer.parseInt(args[0]);
        for (int i = 0; i < messages; i++) {
            handle("{\"sku\": \"TEA-1042\", \"quantity\": " + (1 + i % 5) + ", \"coupon\": \"WELCOME\"}");
        }
    }

    static String handle(String json) {
        Order order = GSON.fromJson(json, Order.class);
        if (!Rules.isSku(order.sku())) {
            LOG.log(Level.FINE, "Unknown product {0}", order.sku());
            return "Unknown product";
        }
        return order.quantity() + " of " + order.sku() + ", " + Rules.discount(order.coupon()) + " % off";
    }
}
