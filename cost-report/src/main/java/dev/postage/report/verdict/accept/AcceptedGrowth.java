package dev.postage.report.verdict.accept;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MessageCosts;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MessageCounts;
import dev.postage.report.verdict.Bound;
import dev.postage.report.verdict.CompiledChange;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.GrownLines;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.MessageLimits;
import dev.postage.report.verdict.ScenarioOnPlatform;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.Verdict;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The growth of one scenario that someone has accepted since its baseline was saved.
 *
 * @param causes by the name of a method, or else of the scenario, totals over all messages
 * @param messages how much more each message costs; empty if that is unknown
 */
public record AcceptedGrowth(Map<String, Counts> causes, Optional<MessageCounts> messages) {
    /** Whether accepting an amount can settle a broken limit. Any other must be changed or saved again. */
    public static boolean canSettle(Limit limit) {
        return limit.bound() instanceof Bound.Growth growth
                && growth.percent().signum() >= 0
                && limit.complexity().isEmpty()
                && !limit.measure().isOfWholeRun();
    }

    /** The causes of a breach; empty unless it has checked everything, and has only broken limits that they settle. */
    public static Optional<AcceptedGrowth> of(Judged judged) {
        if (!(judged.verdict() instanceof Verdict.Breach breach)
                || !breach.obstacles().isEmpty()
                || judged.comparable().isEmpty()
                || judged.checks().stream().anyMatch(check -> check.outcome() == LimitCheck.Outcome.UNCHECKED)
                || !breach.broken().stream().allMatch(check -> canSettle(check.limit()))) {
            return Optional.empty();
        }
        Recorded baseline = ScenarioOnPlatform.of(judged)
                .map(ScenarioOnPlatform::baseline)
                .or(judged::comparable)
                .orElseThrow();
        Map<String, Counts> causes = new LinkedHashMap<>();
        for (LimitCheck check : Severity.ranked(breach.broken())) {
            addCauses(check, judged, baseline, causes);
        }
        Counts compiled = CompiledChange.of(judged)
                .map(CompiledChange::growth)
                .orElse(Counts.ZERO)
                .minus(sum(causes.values()))
                .positivePart();
        // without this, the compiled code would never again be the same as the baseline's
        causes.merge(causes.keySet().iterator().next(), compiled, Counts::plus);
        Optional<MessageCounts> messages = MessageLimits.saved(baseline, judged.cost())
                .map(saved -> MessageCosts.kept(judged.cost().messages().orElseThrow())
                        .combine(saved, (now, before) -> now - before))
                .map(growth -> AcceptedMessages.of(growth, breach.broken(), sum(causes.values())));
        return Optional.of(new AcceptedGrowth(causes, messages));
    }

    /**
     * Adds the methods that have grown most until the limit holds. Each is accepted in all limited metrics, or else
     * the growth of several branches could add up to break another limit.
     */
    private static void addCauses(LimitCheck check, Judged judged, Recorded baseline, Map<String, Counts> causes) {
        MetricId metric = check.metric();
        Map<String, Counts> byMethod = byMethod(judged, baseline, metric);
        if (check.limit().measure().isOfSomeMessages()) {
            List<String> named = Culprits.of(judged).lines().stream()
                    .map(GrownLines::causeOf)
                    .filter(byMethod::containsKey)
                    .distinct()
                    .toList();
            named.stream()
                    .filter(cause -> !causes.containsKey(cause))
                    .forEach(cause -> add(cause, byMethod.get(cause), judged, causes));
            if (named.isEmpty()) {
                add(judged.scenario(), rest(judged, causes), judged, causes);
            }
            return;
        }
        byMethod.forEach((cause, growth) -> {
            if (!holds(check, judged, causes) && !causes.containsKey(cause)) {
                add(cause, growth, judged, causes);
            }
        });
        if (!holds(check, judged, causes)) {
            Counts rest = rest(judged, causes);
            add(
                    judged.scenario(),
                    byMethod.isEmpty() && metric.type().belongsToMethods() ? rest : metric.counts(metric.of(rest)),
                    judged,
                    causes);
        }
    }

    /** The growth of the methods that have grown in a metric, the largest first; none without source lines. */
    private static Map<String, Counts> byMethod(Judged judged, Recorded baseline, MetricId metric) {
        Map<String, Counts> all = new HashMap<>();
        if (!baseline.breakdown().lines().isEmpty()) {
            GrownLines.since(baseline, judged.cost(), metric::of)
                    .forEach(line -> all.merge(GrownLines.causeOf(line), line.counts(), Counts::plus));
        }
        Map<String, Counts> sorted = new LinkedHashMap<>();
        all.keySet().stream()
                .sorted(Comparator.comparingLong((String cause) -> -metric.of(all.get(cause)))
                        .thenComparing(Comparator.naturalOrder()))
                .forEach(cause -> sorted.put(cause, all.get(cause)));
        return sorted;
    }

    /** Accepts no more than the scenario as a whole has grown. */
    private static void add(String cause, Counts growth, Judged judged, Map<String, Counts> causes) {
        causes.merge(cause, growth.positivePart().combine(rest(judged, causes), Math::min), Counts::plus);
    }

    /** The growth that no cause has yet, in the metrics whose mean has a limit on growth. */
    private static Counts rest(Judged judged, Map<String, Counts> causes) {
        Map<MetricId, Counts> growth = new HashMap<>();
        for (LimitCheck check : judged.checks()) {
            if (canSettle(check.limit())
                    && !check.limit().measure().isOfSomeMessages()
                    && check.before().isPresent()) {
                growth.put(
                        check.metric(),
                        check.metric()
                                .counts(check.actual().difference()
                                        - check.before().get().difference()));
            }
        }
        return sum(growth.values()).minus(sum(causes.values())).positivePart();
    }

    private static boolean holds(LimitCheck check, Judged judged, Map<String, Counts> causes) {
        Amount highest = judged.cost().highest(check.limit().measure());
        long accepted = check.metric().of(sum(causes.values()));
        return check.allowed().orElseThrow().permits(new Amount(highest.difference() - accepted, highest.messages()));
    }

    private static Counts sum(Collection<Counts> all) {
        return all.stream().reduce(Counts.ZERO, Counts::plus);
    }

    /**
     * A line in the syntax of {@link AcceptLine} for each cause and metric.
     *
     * @param figures the scenario's, for its metrics and its number of messages
     */
    public List<String> lines(Figures figures) {
        List<String> lines = new ArrayList<>();
        causes.forEach((cause, amounts) -> {
            List<MetricId> grown = figures.metrics().stream()
                    .filter(metric -> metric.of(amounts) > 0)
                    .toList();
            for (MetricId metric : grown.isEmpty() ? List.<MetricId>of(Metric.INSTRUCTIONS) : grown) {
                // enough decimals to get the total back
                int decimals = Long.toString(figures.messages() - 1).length();
                BigDecimal each = BigDecimal.valueOf(metric.of(amounts))
                        .divide(BigDecimal.valueOf(figures.messages()), decimals, RoundingMode.HALF_UP);
                String name = cause.replaceAll("\\p{C}", "?") + (metric.type().onRequest() ? " " + metric.label() : "");
                lines.add(AcceptLine.KEY + ": " + name + " up to "
                        + each.stripTrailingZeros().toPlainString() + " more "
                        + metric.type().plural());
            }
        });
        return lines;
    }

    /**
     * The total that one of the {@link #lines} accepts; empty if it has no amount of a metric.
     *
     * @param figures the baseline's
     */
    public static Optional<Counts> amountOf(AcceptLine line, Figures figures) {
        BigDecimal total = line.ceiling().amount().multiply(BigDecimal.valueOf(figures.messages()));
        if (line.ceiling().percent().signum() > 0 || total.compareTo(BigDecimal.valueOf(Long.MAX_VALUE >> 20)) > 0) {
            return Optional.empty();
        }
        long amount = total.setScale(0, RoundingMode.HALF_UP).longValue();
        return amount == 0
                ? Optional.of(Counts.ZERO)
                : line.ceiling()
                        .metric()
                        .map(type -> sum(figures.metrics().stream()
                                .filter(metric -> metric.type() == type
                                        && (!type.onRequest() || line.cause().endsWith(" " + metric.label())))
                                .map(metric -> metric.counts(amount))
                                .toList()));
    }
}
