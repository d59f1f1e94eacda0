package dev.postage.codec.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A number written with a fraction or an exponent.
 *
 * <p>Two are equal if their values are, however they were written.
 *
 * @param value finite
 * @param text the number as it was written, which may be more precise than the value
 */
public record JsonReal(double value, String text) implements JsonValue {
    private static final Pattern ZERO = Pattern.compile("-?[0.]+([eE].*)?");

    /**
     * Checks that the number is finite.
     *
     * @throws IllegalArgumentException for NaN and the infinities, which JSON cannot represent
     */
    public JsonReal {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException(value + " is not a valid JSON number; write it as a string");
        }
    }

    /**
     * A number in the notation of {@link Double#toString(double)}.
     *
     * @throws IllegalArgumentException for NaN and the infinities
     */
    public JsonReal(double value) {
        this(value, Double.toString(value));
    }

    @Override
    public Optional<BigInteger> wholeNumber() {
        if (value == 0) {
            // either zero or an underflow, and the exponent may be too large for BigDecimal
            return ZERO.matcher(text).matches() ? Optional.of(BigInteger.ZERO) : Optional.empty();
        }
        BigDecimal exact = new BigDecimal(text).stripTrailingZeros();
        return exact.scale() <= 0 ? Optional.of(exact.toBigIntegerExact()) : Optional.empty();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JsonReal real && Double.compare(value, real.value) == 0;
    }

    @Override
    public int hashCode() {
        return Double.hashCode(value);
    }

    @Override
    public String toString() {
        return Double.toString(value);
    }
}
