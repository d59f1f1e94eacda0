package dev.postage.report.document.section.size;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.cost.size.Formula;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.Formulas;
import dev.postage.report.document.text.LimitFormatter;
import dev.postage.report.document.text.MethodNames;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Measured;
import dev.postage.report.result.SizeDetails;
import dev.postage.report.verdict.LimitCheck;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Explains the limits on how a cost may grow with size: the class, the line responsible for it, and what that line
 * calls.
 */
public final class SizeDiagnosis {
    private static final int MAX_SENTENCES = 2;

    private SizeDiagnosis() {}

    /**
     * A curve that broke a limit on its class.
     *
     * @param sentence names the class and the place
     */
    public record WorseClass(Curve curve, Text sentence) {}

    /** The sentences that open a failure; empty for a scenario without sizes. */
    public static List<Text> sentences(Measured measured) {
        return worseClasses(measured).stream()
                .limit(MAX_SENTENCES)
                .map(WorseClass::sentence)
                .toList();
    }

    /** Predicts the cost of the fastest-growing metric at a larger size. */
    public static Content outlook(Measured measured) {
        Content content = new Content();
        worseClasses(measured).stream()
                .findFirst()
                .flatMap(first -> prediction(measured.scaling().orElseThrow(), first.curve()))
                .ifPresent(content::paragraph);
        return content;
    }

    /** A better class that a failing change also brings, with its prediction. It may be worth the broken limits, unless one is on a class as bad. */
    public static Content gain(Measured measured) {
        Content content = new Content();
        if (measured.scaling().isEmpty()) {
            return content;
        }
        SizeDetails details = measured.scaling().get();
        List<WorseClass> worse = worseClasses(measured);
        Complexity price = worse.isEmpty()
                ? Complexity.LOGARITHMIC
                : worse.getFirst().curve().atLeast();
        Predicate<Curve> wasWorse =
                old -> old.formula().isPresent() && old.atLeast().isWorseThan(price);
        SizeSections.growing(details).stream()
                .filter(now -> now.formula().isPresent()
                        && details.steeperBefore(now).filter(wasWorse).isPresent())
                .max(Comparator.comparing(
                        now -> details.before(now).orElseThrow().atLeast()))
                .ifPresent(now -> content.paragraph(gain(details, now)));
        return content;
    }

    private static String gain(SizeDetails details, Curve now) {
        return "On the other hand, " + MetricWords.name(SizeDetails.metric(now)) + " went from "
                + Formulas.className(details.before(now).orElseThrow()) + " to " + Formulas.className(now) + "."
                + prediction(details, now).map(sentence -> " " + sentence).orElse("");
    }

    /** One for each place in the code, the worst first. */
    public static List<WorseClass> worseClasses(Measured measured) {
        Map<String, WorseClass> byPlace = new LinkedHashMap<>();
        for (LimitCheck check : Breaches.ranked(measured)) {
            curve(measured, check)
                    .ifPresent(
                            curve -> byPlace.putIfAbsent(place(curve), new WorseClass(curve, sentence(check, curve))));
        }
        return List.copyOf(byPlace.values());
    }

    private static Optional<Curve> curve(Measured measured, LimitCheck check) {
        return measured.scaling()
                .filter(_ -> check.classes().isPresent())
                .flatMap(details -> details.curve(check.limit().measure().id()));
    }

    private static Stream<Curve> brokenCurves(Measured measured) {
        return Breaches.ranked(measured).stream().flatMap(check -> curve(measured, check).stream());
    }

    private static Text sentence(LimitCheck check, Curve curve) {
        LimitCheck.Classes classes = check.classes().orElseThrow();
        String now = Formulas.name(classes);
        String expected = classes.before()
                .filter(_ -> check.limit().needsBaseline())
                .or(check.limit()::complexity)
                .map(complexity -> " instead of " + Formulas.name(complexity))
                .orElse("");
        // the n of a formula stays in lower case
        boolean isFormula = classes.fitted() && classes.actual() == Complexity.N_LOG_N;
        return Text.of((isFormula ? now : PlainText.capitalized(now)) + expected + ": ")
                .then(wholeTerm(curve))
                .then(sources(curve).get(place(curve)))
                .then(".");
    }

    /** Precedes the largest line if that has less than two thirds of the term, as a getter in a loop does. */
    private static String wholeTerm(Curve curve) {
        return curve.formula()
                .map(Formula::leading)
                .filter(whole -> !curve.contributors().lines().isEmpty()
                        && 3
                                        * curve.contributors()
                                                .lines()
                                                .getFirst()
                                                .term()
                                                .coefficient()
                                                .doubleValue()
                                < 2 * whole.coefficient().doubleValue())
                .map(whole -> Formulas.term(SizeDetails.metric(curve), whole) + ". The largest part is ")
                .orElse("");
    }

    private static Optional<String> prediction(SizeDetails details, Curve curve) {
        if (details.predictedSize().isEmpty() || curve.formula().isEmpty()) {
            return Optional.empty();
        }
        long size = details.predictedSize().get();
        String now = Formulas.withName(SizeDetails.metric(curve), Formulas.predicted(curve, size));
        String instead = details.before(curve)
                .filter(old -> old.formula().isPresent())
                .map(old -> " instead of " + Formulas.predicted(old, size))
                .orElse("");
        return Optional.of("Predicted at size " + Numbers.whole(size) + ": " + now + instead + ".");
    }

    /**
     * By place, the lines responsible for the leading term, the largest first. Without lines, the largest method or
     * else the whole formula. Never empty.
     */
    static Map<String, Text> sources(Curve curve) {
        MetricId metric = SizeDetails.metric(curve);
        Map<String, Text> lines = new LinkedHashMap<>();
        curve.contributors()
                .lines()
                .forEach(part -> lines.putIfAbsent(part.line().position(), source(metric, part)));
        if (!lines.isEmpty()) {
            return Collections.unmodifiableMap(lines);
        }
        if (curve.contributors().methods().isEmpty()) {
            return Map.of("", Text.of(Formulas.of(curve)));
        }
        Curve.MethodTerm part = curve.contributors().methods().getFirst();
        String method = MethodNames.shortened(part.method());
        return Map.of(
                method, Text.of(Formulas.term(metric, part.term()) + ", in ").thenCode(method));
    }

    private static String place(Curve curve) {
        return sources(curve).keySet().iterator().next();
    }

    private static Text source(MetricId metric, Curve.LineTerm part) {
        String description = part.line().description();
        return Text.of(Formulas.term(metric, part.term()) + ", in ")
                .thenCode(part.line().position())
                .then(description.isEmpty() ? "" : ", which " + description);
    }

    /**
     * Whether the lines responsible for worse classes explain every broken metric. Those that cost most at one size
     * would then mislead, but those that are known to have grown still explain a limit on an amount.
     */
    public static boolean explainsAll(Measured measured) {
        List<MetricId> explained = brokenCurves(measured)
                .filter(curve -> !curve.contributors().lines().isEmpty())
                .map(SizeDetails::metric)
                .toList();
        boolean onlyClasses = Breaches.ranked(measured).stream()
                .allMatch(check -> check.classes().isPresent());
        return !explained.isEmpty()
                && (onlyClasses || !measured.culprits().compared())
                && MetricFormatter.broken(measured).stream()
                        .allMatch(metric ->
                                explained.contains(metric) || metric.type().isTime());
    }

    /** The lines responsible for the broken classes that the {@link #sentences} have no room for. */
    public static Content furtherLines(Measured measured) {
        Map<String, Text> byPlace = new LinkedHashMap<>();
        brokenCurves(measured).forEach(curve -> sources(curve).forEach(byPlace::putIfAbsent));
        worseClasses(measured).stream().limit(MAX_SENTENCES).forEach(named -> byPlace.remove(place(named.curve())));

        Content lines = new Content().items("line", List.copyOf(byPlace.values()));
        return new Content().labelled("Other lines that grow too fast:", lines);
    }

    /** Why the counts settle none of these limits on classes, and what to do about it. */
    public static Content undecided(Measured measured, List<LimitCheck> checks) {
        List<String> reasons = new ArrayList<>();
        for (LimitCheck check : checks) {
            String reason = curve(measured, check)
                    .filter(curve -> curve.formula().isPresent())
                    .map(curve -> "the counts allow any class from " + Formulas.name(curve.atLeast()) + " to "
                            + Formulas.name(curve.atMost()))
                    .orElse("the counts fit no class");
            reasons.add(LimitFormatter.limit(check.limit()) + " cannot be decided: " + reason + ".");
        }
        String advice = "Measure more sizes or larger ones, and check that the inputs differ only in size.";
        Content content = new Content().items(Tone.PLAIN, reasons);
        return checks.isEmpty() ? content : content.paragraph(advice);
    }
}
