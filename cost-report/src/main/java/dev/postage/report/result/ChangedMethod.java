package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Compilation;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.waste.ChangedLineWaste;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Acceptance;
import dev.postage.report.verdict.accept.Excess;
import dev.postage.report.verdict.overall.DoublingRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A new or changed method of the main code, with what it costs including its callees and lambdas.
 *
 * @param code its line is the changed one that costs most
 * @param costs in the tests and in each scenario that ran it, starting with the one that matters most
 * @param doubling whether the first of those has doubled, and what follows from that
 * @param lines its lines that have code
 * @param advice the waste on its changed lines
 * @param source the digest of its source file
 */
public record ChangedMethod(
        ChangedCode code,
        List<Compared> costs,
        @JsonUnwrapped Doubling doubling,
        List<Line> lines,
        List<Remedy> advice,
        Optional<String> source)
        implements Finding {

    /**
     * The decision of the {@link DoublingRule}.
     *
     * @param metric the one that has doubled, or that of a new lock or an uncompiled method; empty if there is none
     * @param fails whether that fails the comparison
     * @param acceptance the decision on that failure
     */
    public record Doubling(
            @JsonProperty("doubled") Optional<MetricId> metric, boolean fails, Optional<Acceptance> acceptance) {}

    /**
     * Its cost in the tests or in a scenario.
     *
     * @param before empty if new or edited tests do most of its work, and the rest has not grown
     * @param moved whether it has doubled only by taking over work from the changed methods that call it
     * @param uncompared its cost in all tests of the earlier side; present if most of its work could not be compared
     * @param gain whether the same calls have become cheaper, and noise is ruled out
     * @param mayHaveGrown whether its tests on that side could not be compared, and its calls now cost more
     */
    public record Compared(
            String in,
            Optional<Totals> before,
            Totals after,
            boolean moved,
            Optional<Totals> uncompared,

            @JsonInclude(Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean gain,

            @JsonInclude(Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean mayHaveGrown) {
        /** Whether it ran on both sides. */
        public boolean ranTwice() {
            return before.filter(old -> old.calls() > 0).isPresent() && after.calls() > 0;
        }

        /** Whether a call that used to read rows now reads more. */
        public boolean readsMoreRows() {
            return before.filter(old -> old.sqlRows() > 0
                            && (double) after.sqlRows() * old.calls() > (double) old.sqlRows() * after.calls())
                    .isPresent();
        }

        /** Whether the number of its calls says nothing, because it may depend on timing. */
        boolean isPerCall() {
            return in.equals(MethodWorkload.BACKGROUND) && ranTwice();
        }

        /** Whether it has visibly grown: by a statement, a per cent of instructions, or an object in ten calls. */
        public boolean hasGrown() {
            if (isPerCall()) {
                return percent() > 0
                        || after.sqlStatements() > before.orElseThrow().sqlStatements();
            }
            Totals old = before.orElse(Totals.of(MethodCost.NONE));
            return readsMoreRows()
                    || after.sqlStatements() > old.sqlStatements()
                    || after.instructions() - old.instructions() > old.instructions() / 100
                    || after.objects() - old.objects() > Math.max(old.objects() / 100, after.calls() / 10);
        }

        /**
         * How much its instructions have grown in total or {@linkplain #isPerCall per call}, in per cent; 0 unless it
         * {@link #ranTwice}.
         */
        public long percent() {
            if (!ranTwice()) {
                return 0;
            }
            Totals old = before.orElseThrow();
            double scale = isPerCall() ? (double) old.calls() / after.calls() : 1;
            return Math.round(100.0 * scale * after.instructions() / Math.max(1, old.instructions())) - 100;
        }
    }

    /** The sums over all its calls. */
    public record Totals(
            @AtLeast(0) long calls,
            long instructions,
            long objects,
            long sqlStatements,

            @JsonInclude(Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            long sqlRows,

            @JsonInclude(Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            long sharedLocks) {
        public static Totals of(MethodCost cost) {
            Counts total = cost.total();
            return new Totals(
                    cost.calls(),
                    total.instructions(),
                    total.blocks(),
                    total.extra("sql.statements"),
                    total.extra("sql.rows"),
                    total.extra(InclusiveCost.SHARED_LOCKS));
        }

        /** The sum in one of its metrics. */
        public long in(MetricId metric) {
            return switch (metric.type()) {
                case INSTRUCTIONS -> instructions;
                case OBJECTS -> objects;
                case SQL_ROWS -> sqlRows;
                case LOCKS_SHARED -> sharedLocks;
                default -> sqlStatements;
            };
        }
    }

    /**
     * One line, with the sums of the calls that it made in the first of the method's costs.
     *
     * @param description the call that matters most; empty if it made none
     * @param prints whether that call prints to the console, or only makes a text for that
     * @param runs how often it made that call
     */
    public record Line(
            @AtLeast(1) int line,
            boolean changed,
            String description,

            @JsonInclude(Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean prints,

            long runs,
            long instructions,
            long objects) {}

    /** Advice on a line, in two sentences. */
    public record Remedy(String rule, int line, String problem, String remedy) {}

    /** The metric in which it has doubled, or that of its new lock. */
    public Optional<MetricId> doubled() {
        return doubling.metric();
    }

    @Override
    public boolean fails() {
        return doubling.fails();
    }

    /** Whether it now calls a mock for each item of a loop, which earns a notice too. */
    public boolean repeatsMock() {
        return advice.stream().anyMatch(each -> each.rule().equals(ChangedLineWaste.MOCK_IN_LOOP));
    }

    /** Whether its notice is for a new lock. */
    public boolean takesNewLock() {
        return doubled().equals(Optional.of(DoublingRule.SHARED_LOCKS));
    }

    /** Whether it fails because it has become too long for the JIT to compile. */
    public boolean becameUncompiled() {
        return doubled().equals(Optional.of(Compilation.UNCOMPILED_METHODS));
    }

    /** The same method, which has become too long to compile. That fails if tests run it; a scenario has its own limit. */
    public ChangedMethod asUncompiled() {
        boolean tested = costs.stream()
                .anyMatch(cost -> cost.after().calls() > 0
                        && (cost.in().equals(MethodWorkload.TESTS) || cost.in().equals(MethodWorkload.BACKGROUND)));
        Doubling failure = new Doubling(Optional.of(Compilation.UNCOMPILED_METHODS), true, Optional.empty());
        return tested && !fails() ? new ChangedMethod(code, costs, failure, lines, advice, source) : this;
    }

    /** Whether the base has no such method. */
    public boolean wasAdded() {
        return code.kind() == CodeChange.Kind.ADDED;
    }

    /** Its name in a {@code Postage-Accept} line. */
    public String cause() {
        return AcceptLine.nameOf(code.className(), code.method());
    }

    /** Its growth, per call of the earlier side. */
    private Excess growth(Compared cost, MetricId metric) {
        Totals before = cost.before().orElseThrow();
        Amount now = new Amount(
                cost.after().in(metric), cost.isPerCall() ? cost.after().calls() : before.calls());
        return new Excess(
                cause(),
                List.of(cause()),
                metric,
                new LimitCheck(
                        // rows have no default limit, and a ceiling treats all these metrics alike
                        Limit.defaultsFor(List.of(Metric.INSTRUCTIONS)).getFirst(),
                        now,
                        Optional.of(new Amount(before.in(metric), before.calls())),
                        Optional.empty(),
                        LimitCheck.Outcome.BROKEN));
    }

    /** No row shows the work of background threads, so a ceiling must cover it whatever else has grown. */
    @Override
    public Stream<Excess> excess() {
        if (becameUncompiled()) {
            Limit none =
                    Limit.defaultsFor(List.of(Compilation.UNCOMPILED_METHODS)).getFirst();
            return Stream.of(new Excess(cause(), List.of(cause()), none.check(new Amount(0, 1), new Amount(1, 1))))
                    .filter(_ -> fails());
        }
        List<Excess> all = new ArrayList<>();
        for (Compared cost : costs) {
            if (!fails() || !cost.in().equals(MethodWorkload.BACKGROUND)) {
                continue;
            }
            if (cost.equals(costs.getFirst())) {
                all.add(growth(cost, doubled().orElseThrow()));
            } else if (cost.percent() >= 100) {
                all.add(growth(cost, Metric.INSTRUCTIONS));
            }
        }
        return all.stream();
    }

    @Override
    public Stream<Excess> excessInRows() {
        return costs.stream()
                .limit(1)
                .filter(cost -> fails() && !becameUncompiled() && !cost.in().equals(MethodWorkload.BACKGROUND))
                .map(cost -> growth(cost, doubled().orElseThrow()));
    }

    @Override
    public ChangedMethod decided(Function<Excess, Optional<Acceptance>> decision) {
        Optional<Acceptance> own = Stream.concat(excessInRows(), excess())
                .flatMap(each -> decision.apply(each).stream())
                .findFirst();
        boolean fails = own.isPresent() && !own.get().accepted();
        return new ChangedMethod(code, costs, new Doubling(doubled(), fails, own), lines, advice, source);
    }

    @Override
    public Stream<Acceptance> acceptances() {
        return doubling.acceptance().stream();
    }

    @Override
    public boolean needsAttention() {
        return doubled().isPresent() || !advice.isEmpty();
    }

    @Override
    public boolean followsRows() {
        return true;
    }

    @Override
    public Object identity() {
        return this;
    }
}
