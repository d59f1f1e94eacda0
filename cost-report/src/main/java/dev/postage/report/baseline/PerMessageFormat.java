package dev.postage.report.baseline;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/** Writes numbers over all messages as what one message has, without rounding: {@code 12.5}, or {@code 100/3} where it has no end. */
final class PerMessageFormat {
    private static final int MOST_DECIMALS = 9;
    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,18}(\\.[0-9]{1,9})?");
    private static final long HIGHEST = 999_999_999_999_999_999L;

    private PerMessageFormat() {}

    static String written(long total, long messages) {
        try {
            BigDecimal one = BigDecimal.valueOf(total)
                    .divide(BigDecimal.valueOf(messages))
                    .stripTrailingZeros();
            if (one.scale() <= MOST_DECIMALS) {
                return one.toPlainString();
            }
        } catch (ArithmeticException e) {
            // such as a third
        }
        return total + "/" + messages;
    }

    /**
     * The number over all messages.
     *
     * @throws IllegalArgumentException if it is none that is written; the message says what was expected
     */
    static long read(String word, long messages) {
        String over = "/" + messages;
        BigDecimal total = BigDecimal.valueOf(Long.MAX_VALUE);
        if (word.endsWith(over) && isDecimal(word.substring(0, word.length() - over.length()))) {
            total = new BigDecimal(word.substring(0, word.length() - over.length()));
        } else if (isDecimal(word)) {
            total = new BigDecimal(word).multiply(BigDecimal.valueOf(messages));
        }
        if (total.stripTrailingZeros().scale() > 0 || total.abs().compareTo(BigDecimal.valueOf(HIGHEST)) > 0) {
            throw new IllegalArgumentException("'" + Excerpt.of(word) + "' found, expected what one of " + messages
                    + " messages costs, as a decimal number or as TOTAL" + over);
        }
        return total.longValueExact();
    }

    private static boolean isDecimal(String word) {
        return DECIMAL.matcher(word).matches();
    }
}
