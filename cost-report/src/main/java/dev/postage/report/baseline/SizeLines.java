package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.Escapes;
import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.cost.size.Formula;
import dev.postage.report.cost.size.Scaling;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads and writes an entry's cost by size:
 *
 * <pre>
 * sizes 10 20 40 80
 * curve instructions linear 2050 2900 4600 8000 constant=1200 linear=85
 * </pre>
 *
 * <p>A curve has its class, the cost per message at each size, and the terms of its formula if one fits. An uncertain class is a range,
 * such as {@code linear..nlogn}. A term's exponent or base follows its coefficient, as in {@code exponential=3,2}. A metric that has
 * its steady cost at every size needs no line.
 */
public final class SizeLines {
    private static final String NUMBER = "-?[0-9]{1,400}(?:\\.[0-9]{1,400})?";
    private static final Pattern TERM = Pattern.compile("([a-z]+)=(" + NUMBER + ")(?:,([0-9]{1,9}(?:\\.[0-9]+)?))?");
    private static final int POINT_DECIMALS = 3;

    private SizeLines() {}

    /** Whether baselines keep a metric's curve. They leave out those that follow the timing of threads, or merely follow another metric. */
    public static boolean keeps(MetricId metric) {
        return switch (metric.type()) {
            case WAITS,
                    WAIT_MICROS,
                    LOCKS,
                    LOCKS_SHARED,
                    LOCKS_INSTRUCTIONS,
                    LOCKS_READ,
                    NATIVE_CALLS,
                    SOCKET_WRITES_DELAYED,
                    EXCEPTION_FRAMES -> false;
            case PEAK_BYTES -> true;
            default -> metric.type().belongsToMethods();
        };
    }

    /** The lines without their indentation; none for an entry without sizes. */
    static List<String> format(Recorded entry) {
        if (entry.scaling().isEmpty()) {
            return List.of();
        }
        Scaling scaling = entry.scaling().get();
        List<String> lines = new ArrayList<>();
        lines.add(scaling.sizes().stream().map(String::valueOf).collect(Collectors.joining(" ", "sizes ", "")));
        for (MetricId metric : kept(entry.figures())) {
            Optional<Curve> curve = scaling.curve(metric.label());
            String implied = measured(flat(metric, entry.figures(), scaling.sizes()));
            if (curve.isPresent() && !measured(curve.get()).equals(implied)) {
                lines.add("curve " + Escapes.escape(metric.label()) + " " + measured(curve.get()) + terms(curve.get()));
            }
        }
        return List.copyOf(lines);
    }

    private static String measured(Curve curve) {
        return curve.atLeast().key()
                + (curve.atLeast() == curve.atMost()
                        ? ""
                        : ".." + curve.atMost().key())
                + curve.points().stream()
                        .map(point -> " " + plain(point.value()))
                        .collect(Collectors.joining());
    }

    private static String terms(Curve curve) {
        return curve.formula().stream()
                .flatMap(formula -> formula.terms().stream())
                .map(term -> " " + term.complexity().key() + "=" + plain(term.coefficient())
                        + (term.parameter().signum() == 0 ? "" : "," + plain(term.parameter())))
                .collect(Collectors.joining());
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    static Optional<Scaling> read(EntrySection section, Figures figures) {
        if (!section.has("sizes") && !section.has("curve")) {
            return Optional.empty();
        }
        List<Long> sizes = sizes(section.one("sizes"));
        Map<String, Curve> curves = new LinkedHashMap<>();
        kept(figures).forEach(metric -> curves.put(metric.label(), flat(metric, figures, sizes)));
        for (Fields fields : section.all("curve")) {
            String metric = fields.name();
            if (curves.put(metric, curve(metric, fields, sizes)) == null) {
                throw fields.damaged(Line.quote(metric) + " is not a metric that this scenario measured by size");
            }
        }
        return Optional.of(new Scaling(List.copyOf(curves.values())));
    }

    private static List<Long> sizes(Fields fields) {
        List<Long> sizes = new ArrayList<>(List.of(fields.number(1)));
        while (fields.hasNext()) {
            sizes.add(fields.number(sizes.getLast() + 1));
        }
        return sizes;
    }

    private static Curve curve(String metric, Fields fields, List<Long> sizes) {
        String[] range = fields.word().split("\\.\\.", 2);
        Complexity atLeast = complexity(range[0], fields.line());
        Complexity atMost = complexity(range[range.length - 1], fields.line());
        List<Curve.Point> points = sizes.stream()
                .map(size -> point(size, fields.word(), fields.line()))
                .toList();
        List<Formula.Term> terms = new ArrayList<>();
        while (fields.hasNext()) {
            terms.add(term(fields.word(), fields.line()));
        }
        Optional<Formula> formula = terms.isEmpty() ? Optional.empty() : Optional.of(new Formula(terms));
        return new Curve(metric, points, formula, atLeast, atMost, Curve.Contributors.NONE);
    }

    private static Curve.Point point(long size, String word, Line line) {
        if (!word.matches(NUMBER)) {
            throw line.damaged("expected the cost at size " + size + " but found " + Line.quote(word));
        }
        return new Curve.Point(size, new BigDecimal(word));
    }

    private static Formula.Term term(String word, Line line) {
        Matcher term = TERM.matcher(word);
        if (!term.matches()) {
            throw line.damaged(Line.quote(word) + " is not a term such as linear=85");
        }
        return new Formula.Term(
                complexity(term.group(1), line),
                new BigDecimal(term.group(2)),
                term.group(3) == null ? BigDecimal.ZERO : new BigDecimal(term.group(3)));
    }

    private static Complexity complexity(String word, Line line) {
        return Complexity.parse(word)
                .orElseThrow(() -> line.damaged(Line.quote(word) + " is not a complexity class such as linear"));
    }

    private static List<MetricId> kept(Figures figures) {
        return figures.metrics().stream().filter(SizeLines::keeps).toList();
    }

    /** The curve of a metric that has its steady cost at every size. */
    private static Curve flat(MetricId metric, Figures figures, List<Long> sizes) {
        BigDecimal value = new BigDecimal(plain(BigDecimal.valueOf(metric.of(figures.steady()))
                .divide(BigDecimal.valueOf(figures.messages()), POINT_DECIMALS, RoundingMode.HALF_UP)));
        return new Curve(
                metric.label(),
                sizes.stream().map(size -> new Curve.Point(size, value)).toList(),
                Optional.of(new Formula(List.of(new Formula.Term(Complexity.CONSTANT, value)))),
                Complexity.CONSTANT,
                Complexity.CONSTANT,
                Curve.Contributors.NONE);
    }
}
