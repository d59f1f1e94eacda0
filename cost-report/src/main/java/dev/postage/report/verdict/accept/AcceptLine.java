package dev.postage.report.verdict.accept;

import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.runs.SourceNames;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A line of a commit message that accepts an intended cost: {@code Postage-Accept: shop.Sku#valid +700%}.
 *
 * @param commit the abbreviated hash
 * @param cause a method, class, library, resource, test, endpoint or scenario, or a {@linkplain #written list} of them
 */
public record AcceptLine(String commit, String cause, Ceiling ceiling) {
    public static final String KEY = "Postage-Accept";

    private static final String SEPARATOR = ", ";

    /** A squash merge indents the messages that it joins, or makes a list of them. */
    private static final String START = "(?is)[\\h*+`-]*+" + KEY;

    private static final String END = "[\\h`]*$";
    private static final String NUMBER = "\\+([0-9]{1,30}(?:\\.[0-9]{1,9})?)";
    private static final Pattern FORM =
            Pattern.compile(START + ":\\h*+(.+)\\h" + NUMBER + "\\h?%(?:" + NUMBER + ")?(?:\\h+([a-z]+))?[\\h`]*");

    /** A line that ends in an amount in words, as in {@code +40% and up to 3 more SQL statements}. */
    private static final Pattern WITH_AMOUNT =
            Pattern.compile("(?is)(.+?)(\\hand)?\\hup to ([0-9]{1,30}(?:\\.[0-9]{1,9})?) more ([a-z ]*[a-z])" + END);

    private static final Pattern LAMBDA = Pattern.compile("^lambda\\$(.+)\\$\\w+$|\\$lambda[$-].*");
    private static final Pattern IN_CONSTRUCTOR = Pattern.compile("#(new|_init_)$");
    private static final Pattern IN_INITIALISER = Pattern.compile("#static$");

    /** Whether the text is meant to be such a line, even if it is malformed. */
    public static boolean isIntended(String text) {
        return text.matches(START + ".*");
    }

    /** Empty if the text is malformed. */
    public static Optional<AcceptLine> parse(String commit, String text) {
        Matcher words = WITH_AMOUNT.matcher(text);
        if (!words.matches()) {
            return parseShortForm(commit, text);
        }
        Optional<MetricType> metric = Stream.of(MetricType.values())
                .filter(type -> type.plural().equalsIgnoreCase(words.group(4)))
                .findFirst();
        Ceiling amount = new Ceiling(BigDecimal.ZERO, new BigDecimal(words.group(3)), metric, Complexity.CONSTANT);
        return parseShortForm(commit, words.group(1) + (words.group(2) == null ? " +0%" : ""))
                .filter(_ -> metric.isPresent() || words.group(4).equalsIgnoreCase(Ceiling.ANY_METRIC))
                .map(line -> new AcceptLine(commit, line.cause, line.ceiling.max(amount)));
    }

    private static Optional<AcceptLine> parseShortForm(String commit, String text) {
        Matcher line = FORM.matcher(text.replaceFirst("(?i)(?<=[%\\d])\\h+and\\h+a " + Ceiling.READ + END, " linear")
                .replaceFirst("(?i)\\ha " + Ceiling.READ + END, " +0% linear"));
        if (!line.matches()) {
            return Optional.empty();
        }
        BigDecimal percent = new BigDecimal(line.group(2));
        BigDecimal amount = new BigDecimal(Objects.requireNonNullElse(line.group(3), "0"));
        return Complexity.parse(Objects.requireNonNullElse(line.group(4), Complexity.CONSTANT.key()))
                .map(worst -> new AcceptLine(
                        commit, line.group(1).strip(), new Ceiling(percent, amount, Optional.empty(), worst)));
    }

    /** What a line calls a method, a class or a jar. A lambda goes by its method, and a class has no {@code $} for a shell to expand. */
    public static String nameOf(String className, Optional<String> method) {
        Optional<String> written = method.map(SourceNames::withoutAspectJSuffix)
                .map(name -> LAMBDA.matcher(name).replaceAll("$1"));
        return (className + written.map(name -> "#" + name).orElse("")).replace('$', '.');
    }

    /**
     * Turns the {@linkplain #nameOf name} of a lambda in a constructor or a static initialiser into that of its method.
     */
    public static String ownerOf(String name) {
        String constructor = IN_CONSTRUCTOR.matcher(name).replaceFirst("#<init>");
        return IN_INITIALISER.matcher(constructor).replaceFirst("#<clinit>");
    }

    /** Whether it is about this name, also as a terminal that only knows ASCII prints it. */
    public boolean names(String name) {
        return causes().stream().map(AcceptLine::plain).anyMatch(spellings(name)::contains);
    }

    /** The {@linkplain #plain plain} forms by which a line can name it. */
    static List<String> spellings(String name) {
        return List.of(plain(name), plain(name.replaceAll("\\P{ASCII}", "?")));
    }

    /**
     * The lines that accept {@linkplain #canList names} up to one ceiling, without repeating their class: {@code shop.Sku#valid, #parse}.
     *
     * @param columns only a line with a single name can be longer
     */
    public static List<String> written(List<String> names, String ceiling, int columns) {
        int room = columns - (KEY + ":  " + ceiling).length();
        List<String> lists = new ArrayList<>(names.subList(0, 1));
        for (int i = 1; i < names.size(); i++) {
            String name = names.get(i);
            boolean sameClass = owner(name).equals(owner(names.get(i - 1)));
            String longer = lists.getLast()
                    + SEPARATOR
                    + (sameClass ? name.substring(owner(name).length()) : name);
            if (longer.length() <= room) {
                lists.set(lists.size() - 1, longer);
            } else {
                lists.add(name);
            }
        }
        return lists.stream().map(list -> KEY + ": " + list + " " + ceiling).toList();
    }

    static boolean canList(String name) {
        return !name.contains(SEPARATOR) && !name.startsWith("#");
    }

    /** The items of its list, and the whole text, because the name of a row may contain commas. */
    List<String> causes() {
        List<String> all = new ArrayList<>(List.of(cause));
        for (String item : cause.split(SEPARATOR, -1)) {
            all.add(item.startsWith("#") ? owner(all.getLast()) + item : item);
        }
        return all;
    }

    private static String owner(String name) {
        return name.substring(0, Math.max(0, name.indexOf('#')));
    }

    /** A name without the differences that don't matter. */
    static String plain(String name) {
        return name.replaceAll("[#$]", ".")
                .replaceAll("[\\p{C}\\v]", "?")
                .replaceAll("\\h+", " ")
                .strip();
    }
}
