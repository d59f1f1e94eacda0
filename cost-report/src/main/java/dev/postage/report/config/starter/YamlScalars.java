package dev.postage.report.config.starter;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats YAML values, quoting them only if necessary. */
final class YamlScalars {
    /** Text without characters that are special in YAML, and that cannot be read as a number. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z./][A-Za-z0-9_./$#<=+%-]*");

    private static final Pattern WORD = Pattern.compile("(?i)true|false|yes|no|on|off|null|y|n");

    private YamlScalars() {}

    static String text(String value) {
        return PLAIN.matcher(value).matches() && !WORD.matcher(value).matches() ? value : quoted(value);
    }

    private static String quoted(String value) {
        StringBuilder text = new StringBuilder("\"");
        value.chars().forEach(each -> {
            char letter = (char) each;
            if (letter == '"' || letter == '\\') {
                text.append('\\').append(letter);
            } else if (!isPrintable(letter)) {
                text.append(String.format("\\u%04x", each));
            } else {
                text.append(letter);
            }
        });
        return text.append('"').toString();
    }

    /** YAML rejects other characters or treats them as line breaks. */
    private static boolean isPrintable(char letter) {
        boolean lineEnd = letter == 0x2028 || letter == 0x2029;
        return !Character.isISOControl(letter) && !lineEnd && letter != 0xFEFF && letter < 0xFFFE;
    }

    static String list(List<String> values) {
        return values.stream().map(YamlScalars::text).collect(Collectors.joining(", ", "[", "]"));
    }
}
