package dev.postage.report.sample;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.SizeCosts;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.cost.size.Formula;
import dev.postage.report.cost.size.Scaling;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.RunException;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScopedLimit;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Costs of the scenario {@code raw} with given curves, at the sizes 10 to 80 and with a prediction at 1,000. */
public final class SampleSizes {
    private static final LineCost LINE =
            LineCost.at("com.acme.Order", "distinct", "Order.java", 31).with("calls ArrayList.contains", Counts.ZERO);

    private SampleSizes() {}

    public static Curve linear() {
        return curve("instructions", term(Complexity.CONSTANT, "1200"), term(Complexity.LINEAR, "85"));
    }

    public static Curve quadratic() {
        return curve("instructions", term(Complexity.CONSTANT, "1200"), term(Complexity.QUADRATIC, "4.5"));
    }

    public static Formula.Term term(Complexity complexity, String coefficient) {
        return new Formula.Term(complexity, new BigDecimal(coefficient));
    }

    /** A curve that follows its formula exactly, and whose leading term comes from one line. */
    public static Curve curve(String metric, Formula.Term... terms) {
        Formula formula = new Formula(List.of(terms));
        Formula.Term leading = formula.leading();
        return new Curve(
                metric,
                LongStream.of(10, 20, 40, 80)
                        .mapToObj(size -> new Curve.Point(size, formula.at(size).setScale(3, RoundingMode.HALF_UP)))
                        .toList(),
                Optional.of(formula),
                leading.complexity(),
                leading.complexity(),
                new Curve.Contributors(
                        List.of(new Curve.MethodTerm(Estimated.HANDLER, leading)),
                        List.of(new Curve.LineTerm(LINE, leading))));
    }

    /** A cost with these curves, of which the first must be that of the instructions */
    public static Cost cost(Curve... curves) throws RunException {
        return Estimated.copying(100)
                .instructions(curves[0].points().get(3).value().longValue())
                .cost()
                .withSizes(new SizeCosts(List.of(), Optional.of(new Scaling(List.of(curves))), OptionalLong.of(1_000)));
    }

    public static Result limited(Cost cost, String limit) throws LimitException {
        return document(new Judge(Optional.empty(), List.of(ScopedLimit.parse("*:" + limit))), cost);
    }

    public static Result changed(Curve before, Curve now) throws RunException {
        return document(new Judge(Optional.of(BaselineFile.of("main", List.of(cost(before)))), List.of()), cost(now));
    }

    private static Result document(Judge judge, Cost cost) {
        return Result.of(new Report(List.of(judge.judge(cost, List.of())), false));
    }
}
