package com.acme.sku;

/** An article number such as {@code TEA-1042}. */
public record Sku(String family, int number) {

    public static Sku parse(String text) {
        int dash = text.indexOf('-');
        return new Sku(text.substring(0, dash), Integer.parseInt(text, dash + 1, text.length(), 10));
    }

    public String format() {
        return new StringBuilder(family).append('-').append(number).toString();
    }
}
