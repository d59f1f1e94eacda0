package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.result.Measured;
import dev.postage.report.result.MessageDetails;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Severity;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;

/** Puts the size of a regression into the words that open a failure. */
public final class Headline {
    private static final BigDecimal MEGABYTE = BigDecimal.valueOf(1 << 20);
    private static final BigDecimal TWICE = BigDecimal.valueOf(2);
    private static final MathContext TWO_DIGITS = new MathContext(2);

    private Headline() {}

    /** For a scenario that broke a limit: {@code each message does 7.1 times the work (about 38 µs -> 220 µs)}. */
    public static String of(Measured measured) {
        LimitCheck worst = Breaches.ranked(measured).getFirst();
        if (worst.limit().measure().isOfSomeMessages()) {
            return ofSomeMessages(measured, worst);
        }
        if (worst.metric().type() == MetricType.COMPILED_BYTES) {
            // the estimate of time knows nothing of it
            return clause(worst);
        }
        if (worst.metric().type() == MetricType.UNCOMPILED_METHODS) {
            return CompiledNotes.uncompiled(measured).orElseGet(() -> clause(worst));
        }
        return TimeNotes.nativeChange(measured)
                .map(change -> change + ", and " + clause(worst, /* withRatio= */ false))
                .orElseGet(() -> clause(worst) + (isMoreWork(worst) ? time(measured) : workAndTime(measured)));
    }

    /** For example {@code 20 of 1,000 messages cost much more; message 1,008 does 3 times the work}. */
    private static String ofSomeMessages(Measured measured, LimitCheck check) {
        Measure measure = check.limit().measure();
        Optional<MessageDetails> details = measured.metricDetails().singleMessages();
        Optional<MessageDetails.Grown> grown = details.flatMap(MessageDetails::grown);
        if (measure.phase() == Phase.MAX && check.limit().needsBaseline() && grown.isPresent()) {
            return share(details.orElseThrow(), grown.get()) + "; "
                    + grown.get().worstMessage() + " " + effect(check, true);
        }
        Optional<String> worst = details.stream()
                .flatMap(all -> all.spread().stream())
                .filter(spread -> measure.equals(new Measure(Phase.MAX, spread.metric())))
                .map(MessageDetails.Distribution::worstMessage)
                .findFirst();
        return worst.map(name -> name + " " + effect(check, true)).orElseGet(() -> clause(check));
    }

    /** For example {@code 60 of 3,000 messages (AUCTION) cost much more}. */
    public static String share(MessageDetails details, MessageDetails.Grown grown) {
        String kinds = grown.kinds().isEmpty() ? "" : " (" + PlainText.abridged(grown.kinds(), ", ", 2, "kind") + ")";
        return Numbers.whole(grown.messages()) + " of " + Numbers.whole(details.messages()) + " messages" + kinds
                + (grown.messages() == 1 ? " costs" : " cost") + " much more";
    }

    /** Continues a sentence with the growth in work and estimated time; empty if there is none to speak of. */
    public static String workAndTime(Measured measured) {
        Optional<String> nativeChange = TimeNotes.nativeChange(measured);
        if (nativeChange.isPresent()) {
            return ", but " + nativeChange.get();
        }
        return Breaches.ranked(measured).stream()
                        .filter(check -> isMoreWork(check)
                                && check.limit().measure().equals(Measure.steady(Metric.INSTRUCTIONS)))
                        .findFirst()
                        .map(check -> ", with " + work(check.actual(), check.before()))
                        .orElse("")
                + time(measured);
    }

    /** What one broken limit means: {@code each message waits for 6 round trips instead of 5}. */
    public static String clause(LimitCheck check) {
        return clause(check, /* withRatio= */ true);
    }

    private static String clause(LimitCheck check, boolean withRatio) {
        Measure measure = check.limit().measure();
        if (check.classes().isPresent()) {
            return "the growth in " + MetricWords.name(measure.id()) + " is "
                    + Formulas.name(check.classes().get());
        }
        String subject = switch (measure.phase()) {
            case STEADY ->
                measure.kind().map(kind -> "the average " + kind + " message ").orElse("each message ");
            case MAX -> "one " + measure.kind().map(kind -> kind + " ").orElse("") + "message ";
            case COLD -> "the cold start ";
            case RUN -> "a whole run ";
        };
        return subject + effect(check, withRatio);
    }

    private static String effect(LimitCheck check, boolean withRatio) {
        return withRatio && isMoreWork(check)
                ? "does " + work(check.actual(), check.before())
                : predicate(check) + comparison(check);
    }

    /** For example {@code 12 % more work} or {@code 7.1 times the work}. */
    public static String work(Amount now, Optional<Amount> before) {
        return growth(Metric.INSTRUCTIONS, now, before);
    }

    /** Words the growth of any metric: {@code 12 % more objects}. */
    public static String growth(MetricId metric, Amount now, Optional<Amount> before) {
        BigDecimal factor = Severity.factor(now, before);
        String what = metric == Metric.INSTRUCTIONS ? "work" : MetricWords.name(metric);
        return factor.compareTo(TWICE) < 0
                ? rounded(factor.subtract(BigDecimal.ONE).movePointRight(2)) + " % more " + what
                : rounded(factor) + " times the " + what;
    }

    private static String rounded(BigDecimal value) {
        BigDecimal rounded = value.round(TWO_DIGITS).stripTrailingZeros();
        return Numbers.fixed(rounded, Math.max(0, rounded.scale()));
    }

    private static boolean isMoreWork(LimitCheck check) {
        return check.limit().measure().id() == Metric.INSTRUCTIONS
                && check.classes().isEmpty()
                && grew(check)
                && check.before().orElseThrow().difference() > 0;
    }

    private static boolean grew(LimitCheck check) {
        return check.before()
                .filter(before -> before.compareTo(check.actual()) < 0)
                .isPresent();
    }

    private static String predicate(LimitCheck check) {
        MetricId metric = check.limit().measure().id();
        String value = value(metric, check.actual(), check.before().orElse(check.actual()));
        String counted = MetricWords.counted(value, MetricWords.scaledName(metric));
        return switch (metric.type()) {
            case INSTRUCTIONS, LOCKS_INSTRUCTIONS, SQL_STATEMENTS -> "runs " + counted;
            case OBJECTS -> "allocates " + counted;
            case BYTES -> "allocates " + value;
            case BYTES_DIRECT -> "allocates " + value + " off the heap";
            case COMPILED_BYTES -> "really allocates " + value;
            case UNCOMPILED_METHODS -> "runs " + counted;
            case PEAK_BYTES -> "keeps up to " + value + " alive";
            case RETAINED_OBJECTS -> "retains " + MetricWords.counted(value, "objects");
            case RETAINED_BYTES -> "retains " + value;
            case RETAINED_DIRECT -> "retains " + value + " off the heap";
            case TIME -> "takes an estimated " + value;
            case SOCKET_MICROS, SQL_MICROS -> "is blocked for " + value;
            case SOCKET_ROUND_TRIPS -> "waits for " + counted;
            case WAITS -> "causes " + value + (value.equals("1") ? " sleep or timeout" : " sleeps or timeouts");
            case WAIT_MICROS -> "waits for " + value;
            case EXCEPTIONS -> "creates " + counted;
            case CLASSES -> "defines " + value + (value.equals("1") ? " class" : " classes");
            case THREADS_STARTED -> "starts " + MetricWords.counted(value, "threads");
            case LOCKS_SHARED, LOCKS_READ -> "takes " + counted;
            default -> "costs " + counted;
        };
    }

    private static String comparison(LimitCheck check) {
        if (!grew(check)) {
            return ", but the limit is " + FormattedLimitCheck.of(check).allowed();
        }
        Amount before = check.before().orElseThrow();
        return " instead of "
                + (before.difference() <= 0
                        ? "none"
                        : value(check.limit().measure().id(), before, check.actual()));
    }

    /** Sizes and durations have their unit. Other values have enough digits to distinguish them from another. */
    private static String value(MetricId metric, Amount amount, Amount other) {
        BigDecimal value = Numbers.value(MetricWords.scaled(metric, amount));
        String number = Numbers.brief(value, Numbers.value(MetricWords.scaled(metric, other)));
        return switch (metric.type()) {
            case TIME -> Durations.distinct(value, Numbers.value(other));
            case SOCKET_MICROS, SQL_MICROS -> Durations.of(value.movePointRight(3));
            case BYTES, BYTES_DIRECT, COMPILED_BYTES, PEAK_BYTES, RETAINED_BYTES, RETAINED_DIRECT ->
                value.compareTo(MEGABYTE) < 0
                        ? MetricWords.counted(number, "bytes")
                        : Numbers.brief(value.divide(MEGABYTE, 1, RoundingMode.HALF_UP)) + " MB";
            case WAIT_MICROS -> number + " ms";
            default -> number;
        };
    }

    /** The estimate covers the processor only, which must be said next to a query or a wait. */
    private static String time(Measured measured) {
        MetricId time = MetricId.time();
        Measure worst = Breaches.ranked(measured).getFirst().limit().measure();
        if (worst.phase() != Phase.STEADY || !measured.steady().has(time)) {
            return "";
        }
        Amount now = measured.steady().of(time);
        return MetricFormatter.before(measured, time)
                .filter(before -> !worst.id().equals(time)
                        && before.compareTo(now) < 0
                        && !Durations.of(before).equals(Durations.of(now)))
                .map(before -> (worst.id().type().isBuiltIn() ? " (CPU about " : " (about ") + Durations.of(before)
                        + " -> " + Durations.of(now) + ")")
                .orElse("");
    }
}
