package dev.postage.report.measure.suite;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.cost.suite.RowDetails;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.RunCosts;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.CountsDecoder;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.MethodKey;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Converts the points of a counts file into rows. */
final class RowReader {
    /** Puts {@code $spock_feature_0_9} before {@code $spock_feature_0_10}. */
    private static final Comparator<String> BY_POSITION =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private RowReader() {}

    /**
     * @param point an index of the file's points
     * @param names from {@link CodeReader#add}; empty if the file has no code
     */
    static TestCost read(
            RawCounts counts,
            int point,
            List<PointCounts> namesakes,
            CountsDecoder decoder,
            Optional<BiFunction<PointCounts, CodeCounts.Point, TestDetails>> names) {
        Optional<CodeCounts.Point> code = counts.code().map(all -> all.points().get(point));
        Function<CodeCounts.Point, TestDetails> details =
                raw -> names.orElseThrow().apply(counts.points().get(point), raw);
        TestCost own = row(counts, point, namesakes, decoder, code.map(details));
        return code.flatMap(CodeCounts.Point::handedOver)
                .map(work -> withHandedOver(own, work, details.apply(work.details()), decoder))
                .orElse(own);
    }

    private static TestCost withHandedOver(
            TestCost test, CodeCounts.HandedOver work, TestDetails details, CountsDecoder decoder) {
        RowDetails row = new RowDetails(
                RowKind.TEST,
                false,
                test.row().nested(),
                false,
                decoder.of(work.first()).minus(details.firstOneTime()),
                decoder.of(work.later()).minus(details.laterOneTime()),
                work.unfinished() && !details.expectsException());
        TestCost own = new TestCost(
                test.method(), test.jvmName(), test.thrown(), test.first(), test.later(), test.details(), row);
        if (!work.details().problem().isEmpty()) {
            // a stack overflow on another thread leaves the counts of this one intact
            return own;
        }
        Counts first = own.first().total().plus(decoder.of(work.first()));
        Optional<RunCosts> later = own.later()
                .map(runs -> new RunCosts(
                        runs.runs(),
                        runs.total().plus(decoder.of(work.later())),
                        decoder.of(work.lowest()),
                        decoder.of(work.highest())));
        return new TestCost(
                own.method(),
                own.jvmName(),
                own.thrown(),
                single(first),
                later,
                own.details().map(known -> known.plus(details)),
                row,
                Optional.of(own),
                Optional.empty());
    }

    private static TestCost row(
            RawCounts counts,
            int point,
            List<PointCounts> namesakes,
            CountsDecoder decoder,
            Optional<TestDetails> details) {
        PointCounts test = counts.points().get(point);
        RowDetails row = ServiceReader.row(counts, point, decoder);
        MethodKey method = MethodKey.normalised(
                test.className(), uniqueName(test, namesakes), test.method().descriptor());

        return new TestCost(
                method,
                test.method().name(),
                test.thrown(),
                row.continued() ? RunCosts.NONE : single(decoder.of(test.first())),
                later(test, decoder),
                details,
                row);
    }

    static RunCosts single(Counts cost) {
        Counts range = Items.removedFrom(cost);
        return new RunCosts(1, cost, range, range);
    }

    static Optional<RunCosts> later(PointCounts test, CountsDecoder decoder) {
        return test.runs() > 1
                ? Optional.of(new RunCosts(
                        test.runs() - 1,
                        decoder.of(test.later()),
                        decoder.of(test.lowest()),
                        decoder.of(test.highest())))
                : Optional.empty();
    }

    /** Spock lets features share a name. All but the first are numbered, so that they do not count as runs of one test. */
    private static String uniqueName(PointCounts test, List<PointCounts> namesakes) {
        String name = test.sourceName();
        if (name.equals(test.method().name())) {
            return name;
        }
        long earlier = namesakes.stream()
                .map(PointCounts::method)
                .filter(other -> other.descriptor().equals(test.method().descriptor()))
                .filter(other -> BY_POSITION.compare(other.name(), test.method().name()) < 0)
                .count();
        return earlier == 0 ? name : name + " (" + (earlier + 1) + ")";
    }
}
