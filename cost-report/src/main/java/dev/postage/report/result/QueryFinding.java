package dev.postage.report.result;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Acceptance;
import dev.postage.report.verdict.accept.Excess;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A change in how the main code uses its database or a server, which small tests cannot show by its cost.
 *
 * @param waste what is wrong; for a call for each item, its line is the loop and its payer the line that makes the call
 * @param callee the method that the payer calls for each item; empty for a lost condition
 * @param cause its name in a {@code Postage-Accept} line
 * @param fails whether it fails the comparison
 * @param acceptance the decision on that failure
 */
public record QueryFinding(
        Waste waste, Optional<String> callee, String cause, boolean fails, Optional<Acceptance> acceptance)
        implements Finding {
    /** The name in JSON of the rule for a select that has lost its condition. */
    public static final String LOST_CONDITION = "lost-condition";

    /** Whether it is more than advice. */
    public boolean readsMore() {
        return !waste.rule().equals(ItemWaste.WRITE);
    }

    /** The shards of a comparison may each see it with another statement. */
    @Override
    public Object identity() {
        return List.of(waste.rule(), waste.line().position(), waste.payer().position(), callee);
    }

    /** What was constant now grows with the data, so no percentage accepts it. */
    private Excess growth() {
        MetricId statements = MetricId.parse(MetricType.SQL_STATEMENTS.key()).orElseThrow();
        return new Excess(
                AcceptLine.nameOf(
                        waste.line().className(), Optional.of(waste.line().method())),
                List.of(cause),
                new LimitCheck(
                        Limit.defaultsFor(List.of(statements)).getFirst(),
                        new Amount(1, 1),
                        Optional.of(new Amount(1, 1)),
                        Optional.empty(),
                        LimitCheck.Outcome.BROKEN,
                        Optional.empty(),
                        Optional.of(
                                new LimitCheck.Classes(Complexity.LINEAR, true, Optional.of(Complexity.CONSTANT)))));
    }

    @Override
    public Stream<Excess> excess() {
        return fails ? Stream.of(growth()) : Stream.empty();
    }

    @Override
    public QueryFinding decided(Function<Excess, Optional<Acceptance>> decision) {
        Optional<Acceptance> own = excess().findFirst().flatMap(decision);
        boolean stillFails = own.isPresent() && !own.get().accepted();
        return new QueryFinding(waste, callee, cause, stillFails, own);
    }

    @Override
    public Stream<Acceptance> acceptances() {
        return acceptance.stream();
    }

    @Override
    public boolean needsAttention() {
        return true;
    }
}
