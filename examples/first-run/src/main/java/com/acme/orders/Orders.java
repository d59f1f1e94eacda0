package com.acme.orders;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;

/** Confirms as many orders as its argument says. */
public final class Orders {
    public static void main(String[] args) {
        int orders = Integer.parseInt(args[0]);
        long characters = 0;
        for (int i = 0; i < orders; i++) {
            characters += confirm("TEA-1042", "WELCOME", LocalDate.of(2025, 3, 14)).length();
        }
        System.out.println("Wrote " + characters + " characters");
    }

    static String confirm(String sku, String coupon, LocalDate delivery) {
        if (!Rules.isSku(sku)) {
            return "Unknown product";
        }
        DateTimeFormatter format = DateTimeFormatter.ofPattern("dd.MM.yyyy");
        String date = delivery.format(format);
        return sku + " is due " + date + ", " + Rules.discount(coupon) + " % off";
    }
}
