package dev.postage.codec.input;

import dev.postage.codec.bytes.CodecException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses hex in the forms that programs print: {@code 0053}, {@code 00 53}, {@code 00:53}, {@code 00-53}, {@code 0x00,
 * 0x53}, and strings with escapes such as {@code \x00S}.
 */
public final class HexDigits {
    /** Stands between bytes and around them, and never for one. */
    private static final String BETWEEN = ":-|,;{}[]\"'\u00a0\u200b\ufeff";

    private static final Pattern DECIMALS = Pattern.compile("[^,]*\\d\\s*,[\\s\\d,\\]}-]*");
    private static final String PREFIX = "0x";
    private static final String DIGITS = "hex digits";

    /** The value of each Latin-1 character as a hex digit, or -1. */
    private static final int[] VALUES = values();

    private final String text;
    private final byte[] octets;
    private int size;
    private int at;

    private HexDigits(String text) {
        this.text = text;
        octets = new byte[text.length() / 2];
    }

    /**
     * Parses hex text into bytes.
     *
     * @throws CodecException if the text is not hex, or could be decimal; the offset is the number of bytes parsed so
     *     far
     */
    public static byte[] octets(String text) throws CodecException {
        return text.contains(EscapedOctets.ESCAPE) ? EscapedOctets.of(text) : new HexDigits(text).read();
    }

    /** The bytes of a text that is one or more pairs of digits and nothing else; empty for any other text. */
    static Optional<byte[]> ofPairs(String text) {
        // without the optimising compiler, as in the command line, an array is read much faster than a string
        byte[] digits = text.getBytes(StandardCharsets.ISO_8859_1);
        if (digits.length == 0 || digits.length % 2 != 0) {
            return Optional.empty();
        }
        byte[] octets = new byte[digits.length / 2];
        for (int i = 0; i < octets.length; i++) {
            int octet = VALUES[digits[2 * i] & 0xff] << 4 | VALUES[digits[2 * i + 1] & 0xff];
            if (octet < 0) {
                return Optional.empty();
            }
            octets[i] = (byte) octet;
        }
        return Optional.of(octets);
    }

    private static int[] values() {
        int[] values = new int[256];
        for (int c = 0; c < values.length; c++) {
            values[c] = HexFormat.isHexDigit(c) ? HexFormat.fromHexDigit(c) : -1;
        }
        return values;
    }

    /** The index of the first character, from this one on, that is no hex digit. */
    static int endOfDigits(String text, int from) {
        int end = from;
        while (end < text.length() && HexFormat.isHexDigit(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private byte[] read() throws CodecException {
        if (text.indexOf(',') >= 0 && DECIMALS.matcher(text).matches()) {
            throw new CodecException(0, DIGITS + " with 0x before each byte", "a list of numbers that may be decimal");
        }
        while (at < text.length()) {
            if (Character.isWhitespace(text.charAt(at)) || BETWEEN.indexOf(text.charAt(at)) >= 0) {
                at++;
            } else {
                group();
            }
        }
        return Arrays.copyOf(octets, size);
    }

    /** Reads the digits of one or more bytes that stand together. */
    private void group() throws CodecException {
        boolean prefixed = text.regionMatches(true, at, PREFIX, 0, PREFIX.length());
        int begin = prefixed ? at + PREFIX.length() : at;
        int end = endOfDigits(text, begin);
        int digits = end - begin;
        if (digits == 0) {
            throw wrong(begin);
        }
        if (digits % 2 != 0 && !(prefixed && digits == 1)) {
            throw wrong(size + digits / 2, "pairs of " + DIGITS, "half a byte");
        }
        for (int i = begin; i < end; i += 2) {
            octets[size++] = (byte) HexFormat.fromHexDigits(text, i, Math.min(i + 2, end));
        }
        at = end;
    }

    private CodecException wrong(int place) {
        if (place >= text.length()) {
            return wrong(size, DIGITS, "the end of the text");
        }
        int c = text.codePointAt(place);
        String found = Character.isISOControl(c)
                ? String.format(Locale.ROOT, "the byte %02x", c)
                : "'" + Character.toString(c) + "'";
        return wrong(size, DIGITS, found);
    }

    private CodecException wrong(int offset, String expected, String found) {
        String whole = text.strip();
        boolean isBase64 =
                whole.length() % 4 == 0 && whole.matches("[A-Za-z0-9+/]{6,}={0,2}") && !whole.matches("[0-9a-fA-F]+");
        return isBase64
                ? new CodecException(0, DIGITS, "Base64 (decode it with base64 -d)")
                : new CodecException(offset, expected, found);
    }
}
