package dev.postage.report.document;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Acceptance;
import dev.postage.report.verdict.accept.Excess;
import dev.postage.report.verdict.hot.JudgedSample;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A method of which each call is a message.
 *
 * @param method its stable key
 * @param costs those that fail, and the most telling of the others, the worst first
 * @param affected the names of the changed methods that the base's tests ran on its path, and its own if it may call
 *     changed code. That has a descriptor unless any overload can check it
 * @param checked those names that a compared test has covered, its own if any did
 */
public record HotMethod(
        MethodKey method,
        List<Cost> costs,
        @OmittedIfEmpty List<String> affected,
        @OmittedIfEmpty List<String> checked) implements Finding {

    private static final Comparator<Cost> WORST_FIRST = Comparator.comparing((Cost cost) -> !cost.fails())
            .thenComparing(cost -> cost.exceeded().isEmpty())
            .thenComparing(cost -> cost.rule().isEmpty())
            .thenComparing(cost -> cost.before().isEmpty())
            .thenComparing(Cost::telling, Comparator.reverseOrder())
            .thenComparing(Cost::in);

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

        private static Cost measured(String in, MethodCost cost) {
            return new Cost(
                    in,
                    Optional.empty(),
                    Totals.of(new MethodCost(cost.betweenCommits(), Map.of())),
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }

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

        /** Whether it has grown, but possibly by chance. */
        public boolean varies() {
            return exceeded.isEmpty() && rule.isPresent();
        }

        /** Growth says most, and then the largest saving. */
        private BigDecimal telling() {
            MetricId metric = exceeded.isEmpty() ? Metric.INSTRUCTIONS : exceeded.get(0);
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
    public static HotMethod of(MethodKey method, Stream<Cost> costs, Set<String> affected, Set<String> checked) {
        List<Cost> all = costs.sorted(WORST_FIRST).toList();
        long failing = all.stream().filter(cost -> !cost.exceeded().isEmpty()).count();
        return new HotMethod(
                method,
                all.stream().limit(Math.max(1, failing)).toList(),
                affected.stream().sorted().toList(),
                checked.stream().sorted().toList());
    }

    /** A method without a verdict: its cost in all these tests, and in the one in which a call costs most. */
    public static HotMethod measured(MethodKey method, Collection<SuiteCost> suites) {
        Map<String, MethodCost> rows = new TreeMap<>();
        for (SuiteCost suite : suites) {
            suite.tests()
                    .forEach(row -> row.costsOf(method::equals)
                            .forEach((key, cost) -> rows.merge(TestCost.nameOf(row.method()), cost, MethodCost::plus)));
            suite.background().stream()
                    .filter(cost -> MethodCost.keyOf(cost).equals(method))
                    .forEach(cost -> rows.merge(MethodWorkload.BACKGROUND, MethodCost.of(cost), MethodCost::plus));
        }
        rows.values().removeIf(cost -> cost.calls() == 0);
        Optional<Cost> all = rows.values().stream()
                .reduce(MethodCost::plus)
                .filter(any -> rows.size() > 1)
                .map(sum -> Cost.measured("all tests", sum));
        Optional<Cost> costliest = rows.keySet().stream()
                .map(name -> Cost.measured(name, rows.get(name)))
                .max(Comparator.comparing(cost -> cost.after().perCall(Metric.INSTRUCTIONS)));
        return new HotMethod(
                method, Stream.concat(all.stream(), costliest.stream()).toList(), List.of(), List.of());
    }

    /** Those of a report; none unless it compares two commits. */
    public static List<HotMethod> in(ReportDocument report) {
        List<HotMethod> all = report.upgrade().map(Upgrade::hotMethods).orElse(List.of());
        return all.stream().map(method -> method.beside(all)).toList();
    }

    /** A name without a descriptor is checked by any overload. */
    @Override
    public HotMethod beside(List<? extends Finding> all) {
        String name = method.qualifiedName();
        boolean byOverload = all.stream()
                .anyMatch(each -> each instanceof HotMethod other
                        && other.method.qualifiedName().equals(name)
                        && other.checked.contains(name));
        return byOverload && !checked.contains(name)
                ? new HotMethod(
                        method,
                        costs,
                        affected,
                        Stream.concat(checked.stream(), Stream.of(name)).toList())
                : this;
    }

    @Override
    public Object identity() {
        return method;
    }

    @Override
    public HotMethod plus(Finding same) {
        HotMethod other = (HotMethod) same;
        return of(
                method,
                Stream.concat(costs.stream(), other.costs.stream()).distinct(),
                Stream.concat(affected.stream(), other.affected.stream()).collect(Collectors.toSet()),
                Stream.concat(checked.stream(), other.checked.stream()).collect(Collectors.toSet()));
    }

    /** Such as {@code Decoder.decode}. */
    public String name() {
        return SourceNames.withoutPackage(method.className()) + "." + method.name();
    }

    @Override
    public boolean fails() {
        return costs.stream().anyMatch(Cost::fails);
    }

    /** Whether the change may have an effect on it, or had one. */
    public boolean isReached() {
        return !affected.isEmpty()
                || costs.stream().anyMatch(cost -> cost.rule().isPresent());
    }

    public boolean isUnchecked() {
        return !checked.containsAll(affected);
    }

    @Override
    public boolean needsAttention() {
        return isReached();
    }

    @Override
    public boolean lacksCheck() {
        return isUnchecked();
    }

    @Override
    public boolean varies() {
        return costs.stream().anyMatch(Cost::varies);
    }

    @Override
    public Stream<Map.Entry<String, String>> rules() {
        return costs.stream()
                .flatMap(cost -> cost.rule().map(rule -> Map.entry(rule, name() + " in " + cost.in())).stream());
    }

    @Override
    public <R> R visit(Visitor<R> visitor) {
        return visitor.hotMethod().apply(this);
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
        return of(
                method,
                costs.stream()
                        .map(it -> new Cost(
                                it.in,
                                it.before,
                                it.after,
                                it.exceeded,
                                it.rule,
                                it.cause,
                                it.excess().stream().findFirst().flatMap(decision))),
                Set.copyOf(affected),
                Set.copyOf(checked));
    }
}
