package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.MetricId;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much a metric may grow per message against a baseline, unless the user sets a limit on its growth. Each entry of a
 * baseline lists its own.
 *
 * @param metric what is limited
 * @param percent the allowed growth in percent of the baseline, at least 0
 * @param floor the growth per message that is allowed in any case, at least 0
 */
public record DefaultLimit(MetricId metric, BigDecimal percent, BigDecimal floor) {
    /** The order of the registry. */
    static final Comparator<DefaultLimit> ORDER = Comparator.comparing(
                    (DefaultLimit limit) -> limit.metric().type())
            .thenComparing(limit -> limit.metric().label());

    private static final String NUMBER = "([0-9]{1,15}(?:\\.[0-9]{1,6})?)";
    private static final Pattern SYNTAX = Pattern.compile("(.+)<=\\+" + NUMBER + "%(?:\\+" + NUMBER + ")?");

    /** The limits that this release saves for a result with these metrics. */
    public static List<DefaultLimit> current(List<MetricId> metrics) {
        return of(LimitProfile.PROGRAM, metrics);
    }

    /** The limits that a profile sets on these metrics, in their order. */
    public static List<DefaultLimit> of(LimitProfile profile, List<MetricId> metrics) {
        return of(_ -> profile, metrics);
    }

    /** The limits on these metrics, each from its own profile. */
    static List<DefaultLimit> of(Function<MetricId, LimitProfile> profile, List<MetricId> metrics) {
        List<String> texts = new ArrayList<>();
        for (MetricId metric : metrics) {
            profile.apply(metric).growth(metric.type()).ifPresent(growth -> texts.add(metric.label() + "<=" + growth));
        }
        return parseAll(texts);
    }

    /** Reads limits that are constants of Postage. */
    static List<DefaultLimit> parseAll(List<String> texts) {
        return texts.stream().map(text -> parse(text, new Line(1, text))).toList();
    }

    /** Reads what {@link #text} writes; an error names the line. */
    static DefaultLimit parse(String text, Line line) {
        Matcher limit = SYNTAX.matcher(text);
        if (!limit.matches()) {
            throw line.unsupported(Line.quote(text) + " is not a limit on growth such as instructions<=+5%");
        }
        return new DefaultLimit(
                Columns.metric(limit.group(1), line),
                new BigDecimal(limit.group(2)),
                limit.group(3) == null ? BigDecimal.ZERO : new BigDecimal(limit.group(3)));
    }

    /** As users write a limit, such as {@code objects<=+0%} or {@code bytes<=+5%+16}. */
    String text() {
        return metric.displayName() + "<=+" + percent.toPlainString() + "%"
                + (floor.signum() == 0 ? "" : "+" + floor.toPlainString());
    }
}
