package dev.postage.report.baseline.syntax;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/** A total written per message, without rounding: {@code 12.5}, or {@code 100/3} if nine decimals are not enough. */
public final class PerMessageFormat {
    private static final int MAX_DECIMALS = 9;
    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,18}(\\.[0-9]{1,9})?");

    private PerMessageFormat() {}

    /** Divides the total by a number of messages, which is at least 1. */
    public static String format(long total, long messages) {
        BigDecimal count = BigDecimal.valueOf(messages);
        BigDecimal each = BigDecimal.valueOf(total).divide(count, MAX_DECIMALS, RoundingMode.DOWN);
        return each.multiply(count).compareTo(BigDecimal.valueOf(total)) == 0
                ? each.stripTrailingZeros().toPlainString()
                : total + "/" + messages;
    }

    /**
     * The total of all messages.
     *
     * @throws SyntaxException for the given line, if the word is malformed or the total is not a whole number
     */
    public static long parse(String word, long messages, Line line) {
        String divisor = "/" + messages;
        boolean fraction = word.endsWith(divisor);
        String number = fraction ? word.substring(0, word.length() - divisor.length()) : word;
        if (DECIMAL.matcher(number).matches()) {
            BigDecimal total = new BigDecimal(number).multiply(BigDecimal.valueOf(fraction ? 1 : messages));
            if (total.stripTrailingZeros().scale() <= 0
                    && total.abs().compareTo(BigDecimal.valueOf(Fields.MAX_NUMBER)) <= 0) {
                return total.longValueExact();
            }
        }
        throw line.damaged(Line.quote(word) + " cannot be the cost of one of " + messages
                + " messages, as a decimal number or as TOTAL" + divisor);
    }
}
