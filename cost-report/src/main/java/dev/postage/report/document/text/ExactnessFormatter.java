package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Linearity;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Windows;
import dev.postage.report.result.Certainty;
import dev.postage.report.result.Certainty.Proof;
import dev.postage.report.result.Certainty.Sameness;
import dev.postage.report.result.Judgement.Word;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Counts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Says how repeatable a result is: {@code exact}, {@code varies} or {@code unconfirmed}, with a reason and an explanation. */
public final class ExactnessFormatter {

    private static final String VARIES_MEANS = Label.VARIES + ": the same work gave different counts";
    private static final String IDENTICAL = "each method's counts were identical in ";

    /** Windows of a run that differ by less than one part in 10,000 are not worth a warning. */
    private static final long NEGLIGIBLE = 10_000;

    private ExactnessFormatter() {}

    /** One of the three words, and its reason unless that is the usual one. */
    private enum Label {
        EXACT("exact", ""),
        PROVED("exact", ", proved"),
        ONCE("unconfirmed", ", measured once"),
        ONE_JVM("unconfirmed", ", one JVM"),
        VARIES("varies", ""),
        NOT_LINEAR("varies", ", not linear"),
        REPEATABLE("varies", ", negligibly");

        private final String word;
        private final String reason;

        Label(String word, String reason) {
            this.word = word;
            this.reason = reason;
        }

        @Override
        public String toString() {
            return word + reason;
        }
    }

    /** Like {@link #word}, but with the size of any spread between JVMs: {@code varies by 2 %}. */
    public static String withSpread(Measured measured) {
        Label label = label(measured);
        boolean varies = label == Label.VARIES || label == Label.NOT_LINEAR || label == Label.REPEATABLE;
        return label.word + (varies ? SpreadFormatter.byHowMuch(measured) : "") + label.reason;
    }

    /** One of the three words, followed by its reason unless that is the usual one. */
    public static String word(Measured measured) {
        return label(measured).toString();
    }

    private static Label label(Measured measured) {
        Certainty certainty = measured.certainty();
        Proof proof = certainty.proof();
        if (certainty.exact()) {
            return proof.proving().linearity().isPresent() ? Label.PROVED : Label.EXACT;
        }
        if (proof.jvms() == 0 && proof.measurements() == 1) {
            return Label.ONCE;
        }
        if (isFromOneJvm(measured)) {
            return Label.ONE_JVM;
        }
        if (proof.windows().isPresent()) {
            return differNotably(proof.windows().get()) ? Label.NOT_LINEAR : Label.REPEATABLE;
        }
        boolean repeatable = proof.proving().repeated().equals(Optional.of(Sameness.IDENTICAL));
        return repeatable && grows(measured).isPresent() ? Label.NOT_LINEAR : Label.VARIES;
    }

    /** Whether a row is a result of a service under load, whose measurements are rounds in one JVM. */
    public static boolean isOfService(Result report, Measured measured) {
        return report.rows().metadata(measured).serviceRow().isPresent();
    }

    /** Whether only one JVM was measured, and all parts of its run cost the same. */
    public static boolean isFromOneJvm(Measured measured) {
        return measured.certainty().proof().jvms() == 1
                && measured.causes().differingMethods().isEmpty();
    }

    /** A line with the cost of two windows of the run; empty if they cost about the same. */
    public static Optional<String> windows(Measured measured) {
        Optional<Windows> notable = measured.certainty().proof().windows().filter(ExactnessFormatter::differNotably);
        long messages = measured.messages();
        return notable.map(windows -> "not linear" + (isFromOneJvm(measured) ? ": " : ": the JVMs agree, but ")
                + messages(messages / 2 + 1, messages) + " cost " + each(windows.middle(), windows, measured)
                + " each, and " + messages(messages + 1, messages) + " cost "
                + each(windows.secondHalf(), windows, measured)
                + ". Measuring more messages usually gets past a warm-up.");
    }

    private static boolean differNotably(Windows windows) {
        return windows.secondHalf()
                .minus(windows.middle())
                .map(Math::abs)
                .minus(windows.middle().map(total -> total / NEGLIGIBLE))
                .any(excess -> excess > 0);
    }

    private static String each(Counts total, Windows windows, Measured measured) {
        Counts difference = windows.secondHalf().minus(windows.middle());
        return MetricFormatter.primaryAnd(measured.metrics(), metric -> metric.of(difference) != 0).stream()
                .filter(metric -> metric != Metric.BYTES)
                .map(metric -> Numbers.perMessage(new Amount(metric.of(total), measured.messages())) + " "
                        + MetricWords.name(metric))
                .collect(Collectors.joining(" and "));
    }

    /** Explains the reason {@code one JVM}; empty if no scenario has it. */
    public static List<String> oneJvmMeanings(Result report) {
        return report.measured().stream()
                .filter(ExactnessFormatter::isFromOneJvm)
                .map(measured -> Label.ONE_JVM + ": " + IDENTICAL
                        + compared(measured.certainty().proof())
                        + ". No second JVM has confirmed them.")
                .distinct()
                .toList();
    }

    /** The failed linearity check, if later messages cost more or less than earlier ones. */
    public static Optional<Linearity> grows(Measured measured) {
        return measured.certainty().proof().proving().linearity().filter(linearity -> !linearity.linear());
    }

    /** The legend for the words that the report uses, one line each. */
    public static List<String> meanings(Result report) {
        List<String> lines = new ArrayList<>();
        evidence(report, Label.EXACT, ExactnessFormatter::compared, ", or in ")
                .ifPresent(runs -> lines.add(Label.EXACT + ": " + IDENTICAL + runs + "."));
        evidence(report, Label.PROVED, ExactnessFormatter::proof, " or ")
                .ifPresent(proof -> lines.add(Label.PROVED + ": the cost of each method is " + proof + "."));
        lines.addAll(oneJvmMeanings(report));
        varies(report).ifPresent(lines::add);
        if (any(report, Label.NOT_LINEAR)) {
            lines.add(Label.NOT_LINEAR
                    + ": the JVMs agree, but the cost of later messages differs from that of earlier ones.");
        }
        if (any(report, Label.REPEATABLE)) {
            lines.add(Label.REPEATABLE
                    + ": the JVMs agree, and later messages differ from earlier ones by at most 0.01 %.");
        }
        if (any(report, Label.ONCE)) {
            lines.add(Label.ONCE + ": use --repeat 2 to check that the counts are repeatable.");
        }
        return lines;
    }

    /** Explains the word {@code varies} and how to get the causes; empty if nothing varies. */
    private static Optional<String> varies(Result report) {
        List<Measured> varying = report.measured().stream()
                .filter(measured -> label(measured) == Label.VARIES)
                .toList();
        if (varying.isEmpty()) {
            return Optional.empty();
        }
        if (varying.stream().allMatch(measured -> measured.verdict() == Word.NOT_EXACT)) {
            return Optional.of(VARIES_MEANS + "; this report names the methods and causes.");
        }
        if (report.differences().isPresent()
                || report.measured().stream().allMatch(each -> each.comesFromTest() || isOfService(report, each))) {
            // there is no command that would measure the same again
            return Optional.of(variesIn(varying.getFirst()));
        }
        return Optional.of(VARIES_MEANS
                + "; postage count --exact, or 'expect: exact' in postage.yaml, names the methods and causes.");
    }

    /** Explains {@code varies} with the method that differs most and its cause, for a test, which cannot ask for them. */
    private static String variesIn(Measured measured) {
        String method = measured.causes()
                .differingMethods()
                .flatMap(methods -> methods.stream().findFirst())
                .map(spread -> ", mostly in " + MethodNames.of(spread.method()))
                .orElse("");
        String cause = SpreadFormatter.firstCause(measured)
                .map(first -> "; likely cause: " + first.label())
                .orElse("");
        return VARIES_MEANS + method + cause + ".";
    }

    private static boolean any(Result report, Label label) {
        return report.measured().stream().anyMatch(measured -> label(measured) == label);
    }

    /** The different proofs of the scenarios that are labelled with a word; empty if none is. */
    private static Optional<String> evidence(
            Result report, Label label, Function<Proof, String> meaning, String separator) {
        String meanings = report.measured().stream()
                .filter(measured -> label(measured) == label)
                .map(measured -> meaning.apply(measured.certainty().proof()))
                .distinct()
                .collect(Collectors.joining(separator));
        return Optional.of(meanings).filter(text -> !text.isEmpty());
    }

    private static String proof(Proof proof) {
        String linear = proof.proving()
                .linearity()
                .map(linearity -> "linear (" + earlier(linearity) + " cost the same as " + later(linearity) + ")")
                .orElse("");
        String runs = PlainText.enumerated(
                proof.proving().runs().stream().map(Numbers::whole).toList());
        return linear + " and repeatable (runs of " + runs + " messages, each in "
                + PlainText.counted(proof.measurements(), "fresh JVM") + ")";
    }

    /** The earlier of the two ranges of messages that were compared. */
    public static String earlier(Linearity linearity) {
        return messages(linearity.first(), linearity.messages());
    }

    /** The later of the two ranges of messages that were compared. */
    public static String later(Linearity linearity) {
        return messages(linearity.first() + linearity.messages(), linearity.messages());
    }

    private static String messages(long first, long number) {
        return number == 1
                ? "message " + Numbers.whole(first)
                : "messages " + Numbers.whole(first) + " to " + Numbers.whole(first + number - 1);
    }

    /** Describes what was compared: {@code the first 999 messages of 2 fresh JVMs}. */
    public static String compared(Proof proof) {
        String jvms = PlainText.counted(proof.jvms(), "fresh JVM");
        if (proof.middle().isPresent()) {
            long messages = proof.middle().getAsLong();
            return messages(messages / 2 + 1, messages) + " of " + jvms;
        }
        if (proof.run().isPresent() && proof.jvms() == 1) {
            return "each later quarter of " + PlainText.counted(proof.run().getAsLong(), "message")
                    + " in one fresh JVM";
        }
        if (proof.run().isPresent()) {
            return "the run of " + PlainText.counted(proof.run().getAsLong(), "message") + " in " + jvms;
        }
        if (proof.deliveries().isPresent()) {
            return "the first " + PlainText.counted(proof.deliveries().getAsLong(), "message") + " of " + jvms
                    + all(proof);
        }
        if (proof.measurements() == 1 && proof.jvms() > 1 && proof.controlled().isEmpty()) {
            return "the additional messages of " + jvms;
        }
        return proof.controlled().isEmpty()
                ? PlainText.counted(proof.measurements(), "measurement")
                : "the runs of " + controlled(proof, " and ") + " messages, each in 2 fresh JVMs";
    }

    private static String all(Proof proof) {
        return switch (proof.controlled().size()) {
            case 0 -> "";
            case 1 -> " and in all " + controlled(proof, "") + " messages of two of them";
            default -> " and in all " + controlled(proof, " and all ") + " messages of two JVMs each";
        };
    }

    private static String controlled(Proof proof, String and) {
        return proof.controlled().stream().map(Numbers::whole).collect(Collectors.joining(and));
    }
}
