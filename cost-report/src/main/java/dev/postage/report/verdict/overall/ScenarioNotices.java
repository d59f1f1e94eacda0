package dev.postage.report.verdict.overall;

import dev.postage.report.baseline.PooledLocks;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.LargeGrowth.Part;
import dev.postage.report.verdict.MethodGrowth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the large growth in a program, cost test or service that no limit has caught. Their remainder has limits of its own: it
 * is the {@code background} metrics of a program, and the background row of a service.
 */
public final class ScenarioNotices {
    private static final int LARGE_FACTOR = 3;

    private final Judged judged;
    private final Recorded before;
    private final Cost cost;

    private ScenarioNotices(Judged judged, Recorded before) {
        this.judged = judged;
        this.before = before;
        this.cost = judged.cost();
    }

    /** The notices of a result; empty without a comparable baseline. */
    public static List<LargeGrowth> notices(Judged judged) {
        if (judged.comparable().isEmpty()) {
            return List.of();
        }
        ScenarioNotices search = new ScenarioNotices(judged, judged.comparable().get());
        List<LargeGrowth> found = new ArrayList<>(search.perMessage().toList());
        search.ownCode().ifPresent(found::add);
        found.addAll(search.oneTime());
        return List.copyOf(found);
    }

    /** The metrics in which its startup has a notice. */
    public static List<MetricId> grownAtStartup(Judged judged) {
        return notices(judged).stream()
                .filter(growth -> growth.part() == Part.STARTUP)
                .map(LargeGrowth::metric)
                .toList();
    }

    /** Whether only the source lines can tell if a method outside the rows has become more expensive. */
    public static boolean needsLines(Judged judged) {
        return judged.comparable().stream()
                .filter(before -> !before.breakdown().lines().isEmpty())
                .flatMap(before -> new ScenarioNotices(judged, before).withMoreOwnInstructions())
                .findAny()
                .isPresent();
    }

    private Stream<LargeGrowth> perMessage() {
        // a failure lists what grew, and a service's total only repeats its other rows
        if (Culprits.mayExplain(judged)
                || cost.serviceRow().filter(ServiceRow::isTotal).isPresent()) {
            return Stream.empty();
        }
        return cost.figures().metricsSharedWith(before.figures()).stream()
                .filter(metric -> metric.type().coversWholeRuns()
                        && !(isBackground() && metric.type().isWaiting()))
                .filter(metric -> !isLeftToLimit(Measure.steady(metric)) && isLarge(Measure.steady(metric)))
                .map(metric -> new LargeGrowth(
                        Part.MESSAGE,
                        metric,
                        before.figures().steady(metric),
                        cost.steady(metric),
                        false,
                        site(metric)));
    }

    /**
     * The growth in the program's own methods, if there is any. A consumer without a row can grow a lot within the
     * noise of its library's threads. But the instructions of its own methods do not vary, and they change with its
     * code.
     */
    private Optional<LargeGrowth> ownCode() {
        long messages = cost.figures().messages();
        return withMoreOwnInstructions()
                .filter(growth -> grewWithCallees(growth.method()))
                .findFirst()
                .map(growth -> new LargeGrowth(
                        Part.OWN_CODE,
                        Metric.INSTRUCTIONS,
                        new Amount(growth.before().instructions(), messages),
                        new Amount(growth.now().instructions(), messages),
                        false,
                        Optional.of(LargeGrowth.Site.of(growth.method()))));
    }

    private Stream<MethodGrowth> withMoreOwnInstructions() {
        if (Culprits.mayExplain(judged)
                || cost.runs().metadata().observations().consumers().isEmpty()) {
            return Stream.empty();
        }
        long messages = cost.figures().messages();
        return grown().filter(growth -> before.isOwn(growth.method()) && !OwnCode.isForeign(growth.method()))
                .filter(growth -> InclusiveGrowth.isCertain(
                        growth.before().instructions(), growth.more().instructions(), messages));
    }

    /**
     * Whether a method has grown, including its callees. More instructions of its own may replace an expensive call.
     * Without lines, only the whole row can show that.
     */
    private boolean grewWithCallees(MethodKey method) {
        InclusiveGrowth lines = new InclusiveGrowth(
                before.breakdown().lines(), cost.lines().lines(), cost.figures().messages());
        return lines.knows(method)
                ? lines.grew(method)
                : !judged.movement().lower().contains(Metric.INSTRUCTIONS);
    }

    private boolean isBackground() {
        return cost.serviceRow().filter(row -> !row.isEndpoint()).isPresent();
    }

    /** Whether most messages take one more read lock. One that replaces an exclusive lock is an improvement. */
    private boolean takesNewReadLock(Measure measure) {
        long exclusive =
                cost.figures().steady().minus(before.figures().steady()).extra(MetricType.LOCKS_SHARED.key());
        long more = cost.lowest(measure).difference()
                - before.highestExpected(measure).difference()
                - PooledLocks.growth(before, Recorded.of(cost), measure.id());
        return 2 * (more + Math.min(0, exclusive)) > cost.figures().messages();
    }

    private boolean isLarge(Measure measure) {
        if (measure.id().type() == MetricType.LOCKS_READ) {
            return takesNewReadLock(measure);
        }
        Amount most = before.highestExpected(measure);
        Amount least = cost.lowest(measure);
        return least.difference() / LARGE_FACTOR > most.difference()
                && (measure.id().type().onRequest()
                        || LargeGrowth.exceeds(LimitProfile.NOTICE, measure.id(), most, least));
    }

    /** Whether a measure breaks a limit, or the user has said how much it may grow. */
    private boolean isLeftToLimit(Measure measure) {
        return judged.checks().stream()
                .filter(check -> check.limit().measure().equals(measure))
                .anyMatch(check ->
                        check.fails() || (check.holds() && check.limit().needsBaseline() && !check.hasDefaultLimit()));
    }

    /** The program's own method that grew most, because most of the growth is usually in what that calls. */
    private Optional<LargeGrowth.Site> site(MetricId metric) {
        List<MethodKey> grown = grown().filter(
                        growth -> metric.type() != MetricType.LOCKS_READ || metric.of(growth.more()) > 0)
                .map(MethodGrowth::method)
                .toList();
        return Stream.concat(grown.stream().filter(before::isOwn), grown.stream())
                .findFirst()
                .map(LargeGrowth.Site::of);
    }

    private Stream<MethodGrowth> grown() {
        return judged.changed(Integer.MAX_VALUE).stream().filter(MethodGrowth::grew);
    }

    private List<LargeGrowth> oneTime() {
        boolean partOfService = cost.serviceRow().filter(row -> !row.isTotal()).isPresent();
        if (partOfService
                || MetricId.standard().stream().anyMatch(metric -> isLeftToLimit(new Measure(Phase.COLD, metric)))) {
            return List.of();
        }
        List<LargeGrowth> startup =
                oneTime(Part.STARTUP, Phase.COLD, cost.runs().cold().n());
        return startup.isEmpty()
                ? oneTime(Part.WHOLE_RUN, Phase.RUN, cost.runs().upper().n())
                : startup;
    }

    /** @param messages how many the run handled */
    private List<LargeGrowth> oneTime(Part part, Phase phase, long messages) {
        List<LargeGrowth> found = new ArrayList<>();
        for (MetricId metric : MetricId.standard()) {
            Measure measure = new Measure(phase, metric);
            Amount then = before.figures().amount(measure);
            Amount now = cost.figures().amount(measure);
            if (!isLeftToLimit(measure)
                    && LargeGrowth.exceeds(LimitProfile.STARTUP, metric, expected(measure, messages), now)) {
                found.add(new LargeGrowth(part, metric, then, now, false, Optional.empty()));
            }
        }
        return found;
    }

    /** What the run would cost if only its messages, or the platform, had changed. */
    private Amount expected(Measure measure, long messages) {
        Measure steady = Measure.steady(measure.id());
        // the baseline does not say how many messages its runs had
        long oneTime = Math.max(
                measure.id().of(before.figures().cold()) - total(before.lowest(steady), 1),
                before.figures().amount(measure).difference() - total(before.lowest(steady), messages));
        long platform = judged.build().isPresent() ? oneTime / 100 * NoiseThresholds.PLATFORM_PERCENT : 0;
        long expected = oneTime + platform + total(cost.highest(steady), messages);
        return new Amount(Math.max(expected, before.figures().amount(measure).difference()), 1);
    }

    private long total(Amount perMessage, long deliveries) {
        long messages = deliveries * cost.runs().fingerprint().operationsPerDelivery();
        return Math.round((double) perMessage.difference() * messages / perMessage.messages());
    }
}
