package com.acme.orders;

final class Rules {
    static boolean isSku(String sku) {
        return sku.matches("[A-Z]{3}-[0-9]{4}");
    }

    /** A coupon is either a percentage or a name. */
    static int discount(String coupon) {
        try {
            return Integer.parseInt(coupon);
        } catch (NumberFormatException named) {
            return coupon.equals("WELCOME") ? 10 : 0;
        }
    }
}
