package dev.postage.report.cost;

import dev.postage.report.runs.Run;
import dev.postage.report.runs.Tally;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * What one JVM says by itself: where each quarter of its deliveries but the first costs the same, method by method, another JVM
 * would hardly say anything else.
 */
final class Parts {
    private Parts() {}

    /** @param run of a number of deliveries that four divides, so that its quarters are equally long */
    static Exactness exactness(Run run) {
        long quarter = run.n() / 4;
        SortedMap<Long, Tally> read = run.beginnings();
        List<Tally> ends = Stream.of(quarter, 2 * quarter, 3 * quarter)
                .flatMap(delivery -> Stream.ofNullable(read.get(delivery)))
                .toList();
        if (ends.size() < 3) {
            return new Exactness.Once();
        }
        List<Tally> parts = List.of(
                ends.get(1).minus(ends.get(0)),
                ends.get(2).minus(ends.get(1)),
                run.measured().minus(ends.get(2)));
        Exactness.Comparison comparison =
                new Exactness.Comparison(1, 1, OptionalLong.empty(), OptionalLong.of(run.n()));
        return ExactnessCheck.differing(comparison, quarter, parts)
                .map(Exactness.class::cast)
                .orElseGet(() -> new Exactness.Identical(comparison));
    }
}
