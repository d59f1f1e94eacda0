package dev.postage.report.verdict;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.BlockedTime;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.runs.Items;
import dev.postage.report.verdict.noise.SocketLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the time that messages are blocked on peers, between two sides that were both just measured on this machine. A busy
 * machine only ever adds time, so a limit is broken only if the new side's fastest sample exceeds what the old side's slowest
 * allows, and still does after both have been measured again in turns.
 *
 * @param repeats how often both sides have been measured again
 */
public record BlockedTimeCheck(List<Limit> limits, BlockedTime before, BlockedTime now, int repeats) {
    private static final Limit DEFAULT =
            Limit.defaultsFor(LimitProfile.UPGRADE, BlockedTime.ON_PEERS).getFirst();

    /** Waiting for a processor rarely adds this many microseconds to every message, so one repeat confirms such growth. */
    private static final long BEYOND_SCHEDULING_MICROS = 25_000;

    private static final int MOST_REPEATS = 3;

    /** The check of one scenario. Of the user's limits, it takes those that it {@link #covers}. */
    public static BlockedTimeCheck of(Cost before, Cost now, List<Limit> configured, List<ScopedLimit> commandLine) {
        List<Limit> defaults = SocketLimits.awaitsAnswers(before)
                        && SocketLimits.awaitsAnswers(now)
                        && !SocketLimits.savesAsMuchElsewhere(before, now)
                ? List.of(DEFAULT)
                : List.of();
        List<Limit> limits = AppliedLimits.choose(List.of(now.scenario().name()), configured, commandLine, defaults)
                .applied();
        return new BlockedTimeCheck(
                limits.stream().filter(limit -> covers(limit, now)).toList(),
                BlockedTime.of(before),
                BlockedTime.of(now),
                0);
    }

    /** Whether uncounted threads read the answers and seem to wait much longer, so that a check on all threads is worth its runs. */
    public static boolean suspectsOtherThreads(Cost before, Cost now) {
        Amount earlier = new Amount(leastElsewhere(before), before.figures().messages());
        return now.others().values().stream().anyMatch(SocketLimits::hasRoundTrips)
                && !DEFAULT.permits(
                        earlier, new Amount(leastElsewhere(now), now.figures().messages()));
    }

    private static long leastElsewhere(Cost cost) {
        return cost.runs().largest().stream()
                .mapToLong(run -> run.activity().peers().microsElsewhere())
                .min()
                .orElse(0);
    }

    /** Whether the samples so far break a limit. */
    public boolean fails() {
        return !broken().isEmpty();
    }

    /** Judges the later side of an upgrade by all limits that this class does not cover. */
    public static Judged judgeCounts(
            Optional<BaselineFile> baseline, Cost cost, List<Limit> configured, List<ScopedLimit> commandLine) {
        List<ScopedLimit> given = commandLine.stream()
                .filter(scoped -> !covers(scoped.limit(), cost))
                .toList();
        List<Limit> own =
                configured.stream().filter(limit -> !covers(limit, cost)).toList();
        return ChanceGrowth.waived(new Judge(baseline, given).judge(cost, own));
    }

    /**
     * Whether this class checks a limit. If sockets could not be followed, the {@link Judge} reports that the metric is
     * missing.
     */
    private static boolean covers(Limit limit, Cost cost) {
        return limit.metric().type().isMeasured()
                && limit.measure().phase() == Phase.STEADY
                && !cost.uncountedMetrics().containsKey(MetricType.SOCKET_ROUND_TRIPS.key());
    }

    /** Whether a limit seems to be broken, but both sides have to be measured again to be sure. */
    public boolean needsRepeat() {
        long growth = now.lowest(BlockedTime.ON_PEERS).difference() / now.messages()
                - before.highest(BlockedTime.ON_PEERS).difference() / before.messages();
        return fails() && repeats < (growth > BEYOND_SCHEDULING_MICROS ? 1 : MOST_REPEATS);
    }

    /** This check with one more measurement of each side. */
    public BlockedTimeCheck repeated(BlockedTime earlier, BlockedTime later) {
        return new BlockedTimeCheck(limits, before.and(earlier), now.and(later), repeats + 1);
    }

    /** Adds the outcome to that of the counts. The default limit is only listed if it is broken, so that a pass reads the same every time. */
    public Judged applyTo(Judged judged) {
        if (judged.comparable().isEmpty()) {
            return judged;
        }
        List<LimitCheck> listed = checks().filter(check -> !check.hasDefaultLimit() || check.breaksDefault())
                .toList();
        return judged.with(both(judged.checks(), listed), fails() ? breach(judged.verdict()) : judged.verdict());
    }

    private Verdict breach(Verdict ofCounts) {
        List<ItemGrowth> items = both(grown(BlockedTime.ON_PEERS), grown(BlockedTime.ON_SQL));
        return ofCounts instanceof Verdict.Breach other
                ? new Verdict.Breach(
                        both(other.broken(), broken()),
                        other.grown(),
                        other.types(),
                        both(other.items(), items),
                        other.obstacles())
                : new Verdict.Breach(broken(), List.of(), List.of(), items, ofCounts.obstacles());
    }

    private List<ItemGrowth> grown(MetricId metric) {
        Map<String, Long> earlier = Items.of(before.median(), metric.label());
        List<ItemGrowth> all = Items.of(now.median(), metric.label()).entrySet().stream()
                .map(item ->
                        new ItemGrowth(metric, item.getKey(), earlier.getOrDefault(item.getKey(), 0L), item.getValue()))
                .toList();
        return Rankings.items(all, ItemGrowth::more);
    }

    private List<LimitCheck> broken() {
        return checks().filter(LimitCheck::fails).toList();
    }

    private Stream<LimitCheck> checks() {
        return limits.stream().map(limit -> limit.check(before.highest(limit.metric()), now.lowest(limit.metric())));
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
