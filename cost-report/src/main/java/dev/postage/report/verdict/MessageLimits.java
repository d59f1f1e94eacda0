package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MessageCosts;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.runs.MessageCounts;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.SteadyMessages;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Verdict.Obstacle;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/** Checks the limits on single messages, and on kinds of messages. */
public final class MessageLimits {
    /** A single message may grow by this many times the percentage that the user allows the mean. */
    private static final BigDecimal TIMES_THE_MEAN = BigDecimal.valueOf(5);

    private static final String UNKNOWN = "Postage could not tell single messages apart. That takes a program that"
            + " handles one at a time, runs of N and 2N messages with N up to 100,000, and often --delivery or"
            + " 'delivery'.";

    private MessageLimits() {}

    /** Why a limit on some messages cannot be checked; empty if it can. */
    static Optional<Obstacle> obstacle(Limit limit, Optional<Recorded> baseline, Cost cost) {
        Measure measure = limit.measure();
        Optional<String> reason = Optional.empty();
        if (cost.messages().isEmpty()) {
            reason = Optional.of(UNKNOWN);
        } else if (cost.messages().get().ofKind(measure.kind()).isEmpty()) {
            List<String> kinds =
                    cost.messages().get().kinds().stream().distinct().sorted().toList();
            reason = Optional.of("No message is of that kind. "
                    + (kinds.isEmpty()
                            ? "Name the kinds with --kind or 'kind'."
                            : "Use one of: " + String.join(", ", kinds) + "."));
        } else if (limit.needsBaseline() && !MessageCosts.isKept(measure.id())) {
            reason = Optional.of("A baseline does not keep this metric for each message, so set a fixed limit.");
        } else if (limit.needsBaseline()
                && baseline.isPresent()
                && saved(baseline.get(), cost).isEmpty()) {
            reason = Optional.of(
                    "The baseline lacks the single messages, or comes from another platform. Save it again.");
        }
        return reason.map(text -> new Obstacle.UnmeasuredMetric(measure.label(), false, Optional.of(text)));
    }

    /** The messages of a baseline, if they can be compared with those of a cost. The JDK's share in each is unknown. */
    public static Optional<MessageCounts> saved(Recorded baseline, Cost cost) {
        boolean samePlatform = PlatformChange.between(
                        baseline.fingerprint(), cost.runs().fingerprint())
                .isEmpty();
        int size = cost.messages().map(SteadyMessages::size).orElse(0);
        return baseline.breakdown().messages().filter(saved -> samePlatform && saved.size() == size);
    }

    /** Checks a limit that has no {@link #obstacle}. */
    static LimitCheck check(Limit limit, Cost cost, Optional<Recorded> comparable) {
        SteadyMessages steady = cost.messages().orElseThrow();
        Measure measure = limit.measure();
        Optional<MessageCounts> saved = comparable.flatMap(baseline -> saved(baseline, cost));
        List<Integer> all = steady.ofKind(measure.kind());
        Amount lowest = amount(measure, steady.lowest(), all);
        if (limit.bound() instanceof Bound.AtMost most) {
            LimitCheck check = LimitCheck.decided(limit, lowest, Optional.empty(), Allowance.of(most));
            boolean mayBreak = !Allowance.of(most).permits(amount(measure, steady.highest(), all));
            return check.holds() && mayBreak ? check.withOutcome(Outcome.UNCHECKED) : check;
        }
        List<Integer> compared = saved.map(counts -> GrownMessages.comparable(measure, counts, steady))
                .orElse(List.of());
        if (compared.isEmpty()) {
            return LimitCheck.unchecked(limit, lowest, Optional.empty());
        }
        LimitCheck check =
                limit.check(amount(measure, saved.get(), compared), amount(measure, steady.lowest(), compared));
        if (measure.phase() != Phase.MAX
                || ((Bound.Growth) limit.bound()).percent().signum() < 0) {
            return check;
        }
        return GrownMessages.of(limit, saved.get(), steady)
                .map(grown -> broken(limit, grown))
                .orElse(check.withOutcome(Outcome.HELD));
    }

    /** The worst or the mean of some messages. */
    private static Amount amount(Measure measure, MessageCounts counts, List<Integer> messages) {
        LongSummaryStatistics values = messages.stream()
                .mapToLong(message -> counts.of(measure.id().label(), message))
                .summaryStatistics();
        return measure.phase() == Phase.MAX
                ? new Amount(values.getMax(), 1)
                : new Amount(values.getSum(), values.getCount());
    }

    private static LimitCheck broken(Limit limit, GrownMessages grown) {
        return limit.check(new Amount(grown.before(), 1), new Amount(grown.now(), 1));
    }

    /** The default limits on single messages that are broken, in the metrics whose mean keeps its limits. */
    static List<LimitCheck> brokenDefaults(List<LimitCheck> stated, Recorded baseline, Cost cost) {
        List<LimitCheck> broken = new ArrayList<>();
        for (MetricId metric : cost.metrics()) {
            List<LimitCheck> onMetric = stated.stream()
                    .filter(check -> check.metric().equals(metric))
                    .toList();
            boolean decided = onMetric.stream().anyMatch(MessageLimits::replacesDefault);
            Optional<Limit> limit = decided ? Optional.empty() : defaultLimit(metric, onMetric);
            limit.flatMap(each -> minority(each, baseline, cost))
                    .ifPresent(grown -> broken.add(broken(limit.get(), grown)));
        }
        return broken;
    }

    private static boolean replacesDefault(LimitCheck check) {
        Measure measure = check.limit().measure();
        return (measure.equals(Measure.steady(measure.id()))
                        && (check.fails() || (check.waiver().isPresent() && !check.isWaivedBy(Waiver.INLINED))))
                || (measure.equals(new Measure(Phase.MAX, measure.id()))
                        && check.limit().needsBaseline());
    }

    private static Optional<Limit> defaultLimit(MetricId metric, List<LimitCheck> onMetric) {
        return Limit.defaultsFor(LimitProfile.MESSAGE, metric).stream()
                .findFirst()
                .map(usual -> {
                    Bound.Growth bound = (Bound.Growth) usual.bound();
                    BigDecimal percent = bound.percent();
                    for (LimitCheck check : onMetric) {
                        if (!check.hasDefaultLimit()
                                && !check.limit().measure().isOfWholeRun()
                                && check.limit().bound() instanceof Bound.Growth own) {
                            percent = percent.max(own.percent().multiply(TIMES_THE_MEAN));
                        } else if (check.isWaivedBy(Waiver.INLINED)) {
                            BigDecimal growth = Severity.factor(check.actual(), check.before())
                                    .subtract(BigDecimal.ONE);
                            percent = percent.max(growth.movePointRight(2)
                                    .multiply(TIMES_THE_MEAN)
                                    .setScale(0, RoundingMode.UP));
                        }
                    }
                    return new Limit(
                            new Measure(Phase.MAX, metric), new Bound.Growth(percent, bound.floor()), usual.origin());
                });
    }

    /** The growth of most messages is a matter for the mean. So is a built-in metric that follows timing. */
    private static Optional<GrownMessages> minority(Limit limit, Recorded baseline, Cost cost) {
        MetricId metric = limit.metric();
        boolean reliable = baseline.figures().metrics().contains(metric)
                && (!metric.type().isBuiltIn()
                        || baseline.spread().width(metric) + cost.spread().width(metric) == 0);
        return saved(baseline, cost)
                .filter(_ -> reliable)
                .flatMap(saved -> GrownMessages.of(limit, saved, cost.messages().orElseThrow()))
                .filter(grown -> 2 * grown.messages().size()
                        <= cost.messages().orElseThrow().size());
    }

    /** The messages whose growth has broken the worst limit on growth, if that growth is not in most of them. */
    public static Optional<GrownMessages> grown(Judged judged) {
        for (LimitCheck check : brokenBy(judged)) {
            if (judged.comparable().isPresent() && check.limit().needsBaseline()) {
                Recorded baseline = judged.comparable().get();
                Cost cost = judged.cost();
                return check.limit().measure().phase() == Phase.MAX
                        ? saved(baseline, cost)
                                .flatMap(saved -> GrownMessages.of(
                                        check.limit(), saved, cost.messages().orElseThrow()))
                        : defaultLimit(check.metric(), List.of()).flatMap(limit -> minority(limit, baseline, cost));
            }
        }
        return Optional.empty();
    }

    /** The indexes of the messages to blame if all broken limits are on some messages only; otherwise none. */
    public static List<Integer> blamed(Judged judged) {
        List<LimitCheck> broken = brokenBy(judged);
        if (broken.isEmpty()
                || !broken.stream().allMatch(check -> check.limit().measure().isOfSomeMessages())) {
            return List.of();
        }
        LimitCheck worst = broken.getFirst();
        Measure measure = worst.limit().measure();
        SteadyMessages steady = judged.cost().messages().orElseThrow();
        if (measure.phase() == Phase.MAX && worst.limit().needsBaseline()) {
            return grown(judged).map(GrownMessages::messages).orElse(List.of());
        }
        return steady.ofKind(measure.kind()).stream()
                .filter(message -> measure.phase() != Phase.MAX
                        || !worst.allowed()
                                .orElseThrow()
                                .permits(new Amount(
                                        steady.lowest().of(measure.id().label(), message), 1)))
                .toList();
    }

    private static List<LimitCheck> brokenBy(Judged judged) {
        return judged.verdict() instanceof Verdict.Breach breach ? Severity.ranked(breach.broken()) : List.of();
    }
}
