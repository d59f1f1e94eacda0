package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Acceptance;
import dev.postage.report.verdict.accept.Excess;
import dev.postage.report.verdict.hot.HotRules;
import dev.postage.report.verdict.hot.JudgedSample;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A method of which each call is a message.
 *
 * @param method its stable key
 * @param costs the costs that fail, and the most informative of the others, the worst first
 * @param trade present in a shard
 */
public record HotMethod(
        MethodKey method, List<Cost> costs, @JsonUnwrapped Reach reach, Optional<Trade> trade) implements Finding {
    private static final Comparator<Cost> WORST_FIRST = Comparator.comparing((Cost cost) -> !cost.fails())
            .thenComparing(cost -> cost.exceeded().isEmpty())
            .thenComparing(cost -> !cost.varies())
            .thenComparing(cost -> cost.rule().isEmpty())
            .thenComparing(cost -> cost.before().isEmpty())
            .thenComparing(Cost::telling, Comparator.reverseOrder())
            .thenComparing(Cost::in);

    /**
     * The changed methods on its path. Each list is sorted, and has a name once.
     *
     * @param affected the names of the changed methods that the base's tests ran on its path, and its own if it may
     *     call changed code. That has a descriptor unless any overload can check it. Also, with their descriptors, the
     *     changed methods that are not new, and that it reaches by direct calls
     * @param checked those names that a compared test has covered, its own if any did
     * @param changes all new and changed methods that it may call, with their descriptors
     * @param ran the methods whose change ran in one of its compared calls
     */
    public record Reach(
            @OmittedIfEmpty List<String> affected,
            @OmittedIfEmpty List<String> checked,
            @OmittedIfEmpty List<String> changes,
            @OmittedIfEmpty List<String> ran) {
        static final Reach NONE = new Reach(List.of(), List.of(), List.of(), List.of());

        public Reach {
            affected = List.copyOf(new TreeSet<>(affected));
            checked = List.copyOf(new TreeSet<>(checked));
            changes = List.copyOf(new TreeSet<>(changes));
            ran = List.copyOf(new TreeSet<>(ran));
        }

        Reach plus(Reach other) {
            return new Reach(
                    both(affected, other.affected),
                    both(checked, other.checked),
                    both(changes, other.changes),
                    both(ran, other.ran));
        }
    }

    /**
     * What a shard leaves to the merge, which alone knows whether the method saves time over all tests.
     *
     * @param addedPs the estimated time that it adds in the shard's tests, in picoseconds; negative if it saves
     * @param unpaid the costs that fail unless it does
     */
    public record Trade(long addedPs, @OmittedIfEmpty List<Cost> unpaid) {}

    /**
     * Its cost in one test or endpoint, or on background threads.
     *
     * @param before empty if it was not compared
     * @param exceeded the metrics in which a call breaks its limit, the worst first
     * @param rule the name of the rule that fails it, or that has excused its growth
     */
    public record Cost(
            String in,
            Optional<Totals> before,
            Totals after,
            @OmittedIfEmpty List<MetricId> exceeded,
            Optional<String> rule,
            Optional<Cause> cause,
            Optional<Acceptance> acceptance) {

        public static Cost of(String in, JudgedSample judged) {
            return new Cost(
                    in,
                    Optional.of(Totals.of(judged.sample().before())),
                    Totals.of(judged.sample().after()),
                    judged.broken().stream()
                            .map(check -> check.limit().measure().id())
                            .toList(),
                    judged.rule(),
                    judged.cause().map(it -> new Cause(ChangedCode.of(it.change()), it.measured(), it.action())),
                    Optional.empty());
        }

        public boolean fails() {
            return !exceeded.isEmpty()
                    && acceptance.filter(Acceptance::accepted).isEmpty();
        }

        /** Whether the method has grown, but possibly only through noise. */
        public boolean varies() {
            return exceeded.isEmpty() && rule.isPresent() && notice().isEmpty();
        }

        /** Why its growth passes; empty unless it gets a notice. */
        public Optional<String> notice() {
            return rule.map(HotRules.NOTICES::get);
        }

        /** Growth says most, and then the largest saving. */
        private BigDecimal telling() {
            MetricId metric = exceeded.isEmpty() ? Metric.INSTRUCTIONS : exceeded.getFirst();
            BigDecimal factor = Severity.factor(after.perCall(metric), before.map(old -> old.perCall(metric)));
            return factor.compareTo(BigDecimal.ONE) > 0 ? factor : BigDecimal.ONE.subtract(factor);
        }

        /** Its broken limits. */
        List<Excess> excess() {
            return Limit.defaultsFor(exceeded).stream()
                    .map(limit -> new LimitCheck(
                            limit,
                            after.perCall(limit.measure().id()),
                            before.map(old -> old.perCall(limit.measure().id())),
                            Optional.empty(),
                            LimitCheck.Outcome.BROKEN))
                    .map(check -> new Excess(in, List.of(cause.orElseThrow().name()), check))
                    .toList();
        }
    }

    /**
     * The sums over all its calls.
     *
     * @param bytes an estimate, which takes each object to be as small as possible and adds the arrays
     */
    public record Totals(@AtLeast(1) long calls, long instructions, long objects, long bytes, long sharedLocks) {
        /** @param cost as {@link MethodCost#betweenCommits} gives it */
        static Totals of(MethodCost cost) {
            Counts total = cost.total();
            return new Totals(
                    cost.calls(),
                    total.instructions(),
                    total.blocks(),
                    total.bytes(),
                    total.extra(InclusiveCost.SHARED_LOCKS));
        }

        public Amount perCall(MetricId metric) {
            return new Amount(
                    switch (metric.type()) {
                        case INSTRUCTIONS -> instructions;
                        case OBJECTS -> objects;
                        case BYTES -> bytes;
                        default -> sharedLocks;
                    },
                    calls);
        }
    }

    /** As in {@link HotCause}. */
    public record Cause(ChangedCode code, boolean measured, String action) {
        /** Its name in a {@code Postage-Accept} line. */
        public String name() {
            return AcceptLine.nameOf(code.className(), code.method());
        }
    }

    /** Sorts the costs, and keeps those that a report needs. */
    public HotMethod abridged() {
        List<Cost> all = costs.stream().distinct().sorted(WORST_FIRST).toList();
        long failing = all.stream().filter(cost -> !cost.exceeded().isEmpty()).count();
        return new HotMethod(method, all.stream().limit(Math.max(1, failing)).toList(), reach, trade);
    }

    /** The method of merged shards, given the findings of them all. */
    public HotMethod afterTrades(List<Finding> ofShards) {
        List<Trade> trades = ofShards.stream()
                .filter(each -> each.identity().equals(method))
                .flatMap(each -> ((HotMethod) each).trade.stream())
                .toList();
        boolean paid = trades.stream().mapToLong(Trade::addedPs).sum() <= 0;
        List<Cost> failing = paid
                ? List.of()
                : trades.stream().flatMap(each -> each.unpaid.stream()).toList();
        return new HotMethod(method, both(costs, failing), reach, Optional.empty()).abridged();
    }

    private static <T> List<T> both(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    @Override
    public HotMethod beside(List<? extends Finding> all) {
        return new HotCoverage(this, all).settled();
    }

    @Override
    public Object identity() {
        return method;
    }

    @Override
    public HotMethod plus(Finding same) {
        HotMethod other = (HotMethod) same;
        return new HotMethod(method, both(costs, other.costs), reach.plus(other.reach), Optional.empty()).abridged();
    }

    /** The method's short name, such as {@code Decoder.decode}. */
    public String name() {
        return SourceNames.withoutPackage(method.className()) + "." + method.name();
    }

    @Override
    public boolean fails() {
        return costs.stream().anyMatch(Cost::fails);
    }

    /** Whether the change may have an effect on it, or had one. */
    public boolean isReached() {
        return !reach.affected.isEmpty()
                || costs.stream().anyMatch(cost -> cost.rule().isPresent());
    }

    public boolean isUnchecked() {
        return !reach.checked.containsAll(reach.affected);
    }

    /** The methods that it may call, and whose change none of its compared calls ran. */
    public List<String> missedChanges() {
        return reach.changes.stream().filter(name -> !reach.ran.contains(name)).toList();
    }

    @Override
    public boolean needsAttention() {
        return isReached();
    }

    @Override
    public boolean lacksCheck() {
        return isUnchecked();
    }

    /** Whether the method has grown in any workload, but possibly only through noise. */
    public boolean varies() {
        return costs.stream().anyMatch(Cost::varies);
    }

    @Override
    public Stream<Map.Entry<String, String>> rules() {
        return costs.stream()
                .flatMap(cost -> cost.rule().map(rule -> Map.entry(rule, name() + " in " + cost.in())).stream());
    }

    @Override
    public Stream<Excess> excess() {
        return costs.stream().flatMap(cost -> cost.excess().stream());
    }

    @Override
    public Stream<Acceptance> acceptances() {
        return costs.stream().flatMap(cost -> cost.acceptance().stream());
    }

    @Override
    public HotMethod decided(Function<Excess, Optional<Acceptance>> decision) {
        List<Cost> decided = new ArrayList<>();
        for (Cost cost : costs) {
            Optional<Acceptance> own = cost.excess().stream().findFirst().flatMap(decision);
            decided.add(new Cost(cost.in, cost.before, cost.after, cost.exceeded, cost.rule, cost.cause, own));
        }
        return new HotMethod(method, decided, reach, trade).abridged();
    }
}
