package dev.postage.report.sample;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.result.Timing;
import dev.postage.report.result.Timing.Range;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Report;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Timed reports on a handler that allocates one more object: 7,384 bytes per message, where the baseline has 7,352. */
public final class SampleTimings {
    private SampleTimings() {}

    /** One report of each kind. */
    public static List<Result> all() throws Exception {
        Timing failed = new Timing("raw", false, Optional.empty(), Optional.empty(), List.of(), List.of());
        return List.of(
                againstBaseline(7_000, 0),
                upgrade(range(0, 1)),
                report(failed.withNote("Not timed: the program's arguments contain no {n}.")));
    }

    /** The report with this many real bytes, and this many of 10,000 samples for each type that grew. */
    public static Result againstBaseline(int bytes, int... samples) throws Exception {
        String type =
                untimed().measured().get(0).judgement().grown().types().get(0).type();
        List<Timing.SampledType> types = Arrays.stream(samples)
                .mapToObj(count ->
                        new Timing.SampledType(type, BigDecimal.valueOf((long) bytes * count, 4), count, 10_000))
                .toList();
        return report(new Timing("raw", true, Optional.of(side(bytes, 1_234)), Optional.empty(), types, List.of()));
    }

    /** The report with both sides timed. */
    public static Result upgrade(Range moreBytes) throws Exception {
        Optional<Range> ratio = Optional.of(range(1.0312, 0.05));
        Timing.Comparison comparison =
                new Timing.Comparison(side(7_000, 5_000), ratio, Optional.empty(), Optional.of(range(1, 0)), moreBytes);
        return report(new Timing(
                "raw", false, Optional.of(side(7_000, 1_234)), Optional.of(comparison), List.of(), List.of()));
    }

    public static Range range(double mean, double margin) {
        return new Range(
                BigDecimal.valueOf(mean), BigDecimal.valueOf(mean - margin), BigDecimal.valueOf(mean + margin));
    }

    private static Timing.Side side(int bytes, int elapsedNs) {
        return new Timing.Side(
                range(1_234, 41),
                range(elapsedNs, 50),
                range(bytes, bytes / 3_500.0),
                new Timing.Sampling(5, 400_000, 800_000),
                List.of());
    }

    private static Result report(Timing timing) throws Exception {
        return Draft.of(untimed()).withTimings(List.of(timing)).finish();
    }

    private static Result untimed() throws Exception {
        BaselineFile baseline = BaselineFile.of("main", List.of(cost("raw", consumer(13_630, 52, 2_528))))
                .strict();
        Judge judge = new Judge(Optional.of(baseline), List.of());
        return Result.of(new Report(List.of(judge.judge(cost("raw", consumer(13_646, 53, 2_560)), List.of())), false));
    }
}
