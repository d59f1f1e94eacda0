package dev.postage.codec.json;

import java.math.BigInteger;
import java.util.Optional;

/** One JSON value, immutable. Its {@code toString} is its JSON text without white space. */
public sealed interface JsonValue
        permits JsonArray, JsonBoolean, JsonInteger, JsonNull, JsonObject, JsonReal, JsonString {
    /**
     * The exact value of a number without a fractional part, in any notation: {@code 8}, {@code 8.0} and {@code 80e-1} are all 8.
     * Empty for other numbers and for values that are not numbers.
     */
    default Optional<BigInteger> wholeNumber() {
        return Optional.empty();
    }
}
