package dev.postage.report.verdict.accept;

import dev.postage.report.cost.size.Complexity;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of a commit message that accepts an intended cost: {@code Postage-Accept: shop.Sku#valid +700%}.
 *
 * @param commit the abbreviated hash
 * @param cause a method, class, library, test, endpoint or scenario
 */
public record AcceptLine(String commit, String cause, Ceiling ceiling) {
    public static final String KEY = "Postage-Accept";

    /** A squash merge indents the messages that it joins, or makes a list of them. */
    private static final String START = "(?is)[\\h*+`-]*+" + KEY;

    private static final String NUMBER = "\\+([0-9]{1,30}(?:\\.[0-9]{1,9})?)";
    private static final Pattern FORM =
            Pattern.compile(START + ":\\h*+(.+)\\h" + NUMBER + "\\h?%(?:" + NUMBER + ")?(?:\\h+([a-z]+))?[\\h`]*");

    /** Whether the text is meant to be such a line, even if it is malformed. */
    public static boolean isIntended(String text) {
        return text.matches(START + ".*");
    }

    /** Empty if the text is malformed. */
    public static Optional<AcceptLine> parse(String commit, String text) {
        Matcher line = FORM.matcher(text);
        if (!line.matches()) {
            return Optional.empty();
        }
        BigDecimal percent = new BigDecimal(line.group(2));
        BigDecimal amount = new BigDecimal(Objects.requireNonNullElse(line.group(3), "0"));
        return Complexity.parse(Objects.requireNonNullElse(line.group(4), Complexity.CONSTANT.key()))
                .map(worst -> new AcceptLine(commit, line.group(1).strip(), new Ceiling(percent, amount, worst)));
    }

    /** What a line calls a method, a class or a jar. A lambda goes by its method, and a class has no {@code $} for a shell to expand. */
    public static String nameOf(String className, Optional<String> method) {
        Optional<String> written = method.map(name -> name.replaceAll("^lambda\\$(.+)\\$\\w+$|\\$lambda[$-].*", "$1"));
        return (className + written.map(name -> "#" + name).orElse("")).replace('$', '.');
    }

    /** Whether it is about this name, also as a terminal that only knows ASCII prints it. */
    public boolean names(String name) {
        return plain(cause).equals(plain(name)) || plain(cause).equals(plain(name.replaceAll("\\P{ASCII}", "?")));
    }

    private static String plain(String name) {
        return name.replaceAll("[#$]", ".")
                .replaceAll("[\\p{C}\\v]", "?")
                .replaceAll("\\h+", " ")
                .strip();
    }
}
