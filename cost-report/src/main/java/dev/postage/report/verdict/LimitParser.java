package dev.postage.report.verdict;

import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.files.Spelling;
import dev.postage.report.runs.Glob;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a limit, and reports the position and cause of any error. */
final class LimitParser {
    private static final String AT_MOST = "<=";
    // Fifteen digits before and six after the point are more than any count needs, and keep arithmetic cheap.
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,15}(\\.[0-9]{1,6})?");
    private static final Pattern GROWTH = Pattern.compile("([+-])(" + NUMBER + ")%(?:\\+(.+))?");
    private static final Pattern DURATION = Pattern.compile("(" + NUMBER + ") ?(\\p{L}+)");

    /** Units of time as powers of ten of a nanosecond. Keyboards produce either the micro sign or the Greek letter mu. */
    private static final Map<String, Integer> TIME_UNITS =
            Map.of("ns", 0, "us", 3, "\u00b5s", 3, "\u03bcs", 3, "ms", 6, "s", 9);

    private final String text;
    private final int start;
    private final Origin origin;

    LimitParser(String text, int start, Origin origin) {
        this.text = text;
        this.start = start;
        this.origin = origin;
    }

    static ScopedLimit scoped(String text) throws LimitException {
        // the last one, because the name of a test may contain "<=" too
        int end = text.lastIndexOf(AT_MOST);
        int colon = text.lastIndexOf(':', end < 0 ? text.length() : beforeArgument(text, end));
        if (colon < 0) {
            throw new LimitException(text, 0, "':' is missing. Write SCENARIO:METRIC<=VALUE, as in '*:objects<=160'");
        }
        if (colon == 0) {
            throw new LimitException(
                    text, 0, "the scenario is missing. Put a name or a pattern before ':', as in '*:objects<=160'");
        }
        Limit limit = new LimitParser(text, colon + 1, new Origin.CommandLine(text)).limit();
        return new ScopedLimit(new Glob(text.substring(0, colon)), limit);
    }

    /** Skips a metric's argument, so that the colons of a mistaken {@code Class::method} do not end the scenario's name. */
    private static int beforeArgument(String text, int operator) {
        int kind = text.lastIndexOf('[', operator);
        int end = kind >= 0 && text.substring(0, operator).strip().endsWith("]") ? kind : operator;
        int open = text.lastIndexOf('(', end);
        return open >= 0 && text.substring(0, end).strip().endsWith(")") ? open : end;
    }

    Limit limit() throws LimitException {
        int operator = text.indexOf(AT_MOST, start);
        if (operator < 0) {
            throw failure(start, "'<=' is missing. Write METRIC<=VALUE, as in 'objects<=160'");
        }
        Measure measure = measure(text.substring(start, operator).strip());
        int valueStart = operator + AT_MOST.length();
        while (valueStart < text.length() && text.charAt(valueStart) == ' ') {
            valueStart++;
        }
        // "n log n" is how reports spell it
        Optional<Complexity> worst =
                Complexity.parse(text.substring(valueStart).strip().replace("n log n", "nlogn"));
        return worst.isPresent()
                ? onComplexity(measure, worst.get())
                : new Limit(measure, bound(valueStart, measure), origin);
    }

    private Limit onComplexity(Measure measure, Complexity worst) throws LimitException {
        if (measure.kind().isPresent()) {
            throw failure(start, "only the mean of all messages has a complexity class: leave out the kind");
        }
        if (measure.phase() != Phase.STEADY) {
            throw failure(
                    start,
                    "only the cost per message has a complexity class: leave out '"
                            + measure.phase().prefix() + "'");
        }
        if (!measure.id().type().belongsToMethods() && !measure.id().type().isPeak()) {
            throw failure(
                    start,
                    measure.id().label() + " is not measured at each size, so limit it with a number instead of '"
                            + worst.key() + "'");
        }
        return Limit.onComplexity(measure.id(), worst, origin);
    }

    private static String unknown(String label) {
        int dot = label.indexOf('.');
        return Spelling.nearest(label.substring(0, Math.max(0, dot)), List.of("cold", "run", "max"))
                .map(phase -> phase + label.substring(dot))
                .filter(meant -> Measure.labelled(meant).isPresent())
                .map(meant -> "unknown metric '" + label + "': use " + meant)
                .orElseGet(() -> MetricId.unknown(label.replaceFirst("^(cold|run|max)\\.", ""))
                        + "; prefix it with 'cold.' or 'run.' for a whole run");
    }

    private Measure measure(String label) throws LimitException {
        Measure measure = Measure.labelled(label).orElseThrow(() -> failure(start, unknown(label)));
        if (measure.isOfSomeMessages() && !measure.id().type().coversWholeRuns()) {
            throw failure(
                    start,
                    measure.id().label() + " is only known for all messages together: write "
                            + measure.id().label() + "<=VALUE");
        }
        if (measure.isOfWholeRun() && !measure.id().type().coversWholeRuns()) {
            throw failure(
                    start,
                    measure.id().label() + " is only measured per message: leave out '"
                            + measure.phase().prefix() + "'");
        }
        return measure;
    }

    private Bound bound(int valueStart, Measure measure) throws LimitException {
        String value = text.substring(valueStart).strip();
        Matcher growth = GROWTH.matcher(value);
        if (growth.matches()) {
            return growth(growth, valueStart, measure);
        }
        BigDecimal number = number(value, measure).orElseThrow(() -> malformed(valueStart, measure));
        if (measure.isOfWholeRun() && value.contains(".")) {
            throw failure(
                    valueStart,
                    "'" + value + "' is not a whole number: "
                            + text.substring(start, text.indexOf(AT_MOST, start))
                                    .strip() + " is a total, not a number per message");
        }
        return new Bound.AtMost(number);
    }

    /** A plain number or, for time, one with a unit, which is converted to nanoseconds. */
    private static Optional<BigDecimal> number(String value, Measure measure) {
        Matcher duration = DURATION.matcher(value);
        if (measure.id().type().isTime() && duration.matches()) {
            return Optional.ofNullable(TIME_UNITS.get(duration.group(3)))
                    .map(new BigDecimal(duration.group(1))::movePointRight);
        }
        return Optional.of(value).filter(NUMBER.asMatchPredicate()).map(BigDecimal::new);
    }

    private LimitException malformed(int valueStart, Measure measure) {
        String expected = measure.id().type().isTime()
                ? "a time such as 500ns, 2us or 1.5ms, or growth over the baseline such as +20% or +20%+50ns"
                : "a number such as 160, or growth over the baseline such as +2%, +2%+50 or -1%";
        String value = text.substring(valueStart).strip();
        String classes = value.matches("\\p{L}.*")
                ? ". With sizes, you can also use constant, logarithmic, linear, nlogn, quadratic or cubic"
                : "";
        return failure(valueStart, "invalid value '" + value + "': use " + expected + classes);
    }

    private Bound growth(Matcher growth, int valueStart, Measure measure) throws LimitException {
        boolean improvement = growth.group(1).equals("-");
        String floor = growth.group(4);
        BigDecimal least = floor == null
                ? BigDecimal.ZERO
                : number(floor, measure).orElseThrow(() -> malformed(valueStart, measure));
        if (improvement && floor != null) {
            throw failure(
                    valueStart + growth.start(4) - 1,
                    "a limit that requires an improvement cannot have a floor: remove '+" + floor + "'");
        }
        BigDecimal percent = new BigDecimal(growth.group(2));
        return new Bound.Growth(improvement ? percent.negate() : percent, least);
    }

    private LimitException failure(int position, String message) {
        return new LimitException(text, position, message);
    }
}
