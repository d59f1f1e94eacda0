package dev.postage.report.read;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.cost.suite.HandedOverCost;
import dev.postage.report.cost.suite.RowDetails;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.RowName;
import dev.postage.report.cost.suite.RowRuns;
import dev.postage.report.cost.suite.RunCosts;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.CountsDecoder;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.MethodKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Converts the tests of a counts file into rows. */
final class RowReader {
    /** Puts {@code $spock_feature_0_9} before {@code $spock_feature_0_10}. */
    private static final Comparator<String> BY_POSITION =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private final RawCounts counts;
    private final CountsDecoder decoder;
    private final Optional<BiFunction<PointCounts, CodeCounts.Point, TestDetails>> names;

    /** The tests by their class and source name. */
    private final Map<List<String>, List<PointCounts>> namesakes;

    /** @param names from {@link CodeReader#add}; empty if the file has no code */
    RowReader(
            RawCounts counts,
            CountsDecoder decoder,
            Optional<BiFunction<PointCounts, CodeCounts.Point, TestDetails>> names) {
        this.counts = counts;
        this.decoder = decoder;
        this.names = names;
        this.namesakes = counts.points().stream()
                .collect(Collectors.groupingBy(test -> List.of(test.className(), test.sourceName())));
    }

    /** One row for each test, in their order. */
    List<TestCost> read() {
        return IntStream.range(0, counts.points().size()).mapToObj(this::row).toList();
    }

    private TestCost row(int index) {
        PointCounts test = counts.points().get(index);
        RowDetails row = ServiceRowReader.row(counts, index, decoder);
        MethodKey method = MethodKey.normalised(
                test.className(), uniqueName(test), test.method().descriptor());
        RunCosts first = row.continued() ? RunCosts.NONE : single(decoder.of(test.first()));
        Optional<CodeCounts.Point> code = counts.code().map(all -> all.points().get(index));
        TestCost own = new TestCost(
                new RowName(method, test.method().name()),
                new RowRuns(test.thrown(), first, later(test, decoder)),
                code.map(raw -> names.orElseThrow().apply(test, raw)),
                row);
        return code.flatMap(CodeCounts.Point::handedOver)
                .map(work -> withHandedOver(own, work, names.orElseThrow().apply(test, work.details())))
                .orElse(own);
    }

    private TestCost withHandedOver(TestCost test, CodeCounts.HandedOver work, TestDetails details) {
        Counts first = decoder.of(work.first());
        Counts later = decoder.of(work.later());
        HandedOverCost cost =
                new HandedOverCost(first.minus(details.firstOneTime()), later.minus(details.laterOneTime()));
        boolean unfinished = work.unfinished() && !details.expectsException();
        RowDetails row = new RowDetails(RowKind.TEST, false, test.row().nested(), false, cost, unfinished);
        TestCost own = new TestCost(test.name(), test.runs(), test.details(), row);
        if (!work.details().problem().isEmpty()) {
            // a stack overflow on another thread leaves the counts of this one intact
            return own;
        }
        UnaryOperator<RunCosts> withLater = runs -> new RunCosts(
                runs.runs(), runs.total().plus(later), decoder.of(work.lowest()), decoder.of(work.highest()));
        RowRuns all = own.runs().with(single(own.first().total().plus(first)), withLater);
        Optional<TestDetails> allDetails = own.details().map(known -> known.plus(details));
        return new TestCost(own.name(), all, allDetails, row, Optional.of(own), Optional.empty());
    }

    static RunCosts single(Counts cost) {
        Counts range = Items.removedFrom(cost);
        return new RunCosts(1, cost, range, range);
    }

    static Optional<RunCosts> later(PointCounts test, CountsDecoder decoder) {
        if (test.runs() <= 1) {
            return Optional.empty();
        }
        return Optional.of(new RunCosts(
                test.runs() - 1, decoder.of(test.later()), decoder.of(test.lowest()), decoder.of(test.highest())));
    }

    /**
     * Spock lets features share a name. All but the first are numbered, so that they do not count as runs of one test.
     */
    private String uniqueName(PointCounts test) {
        String name = test.sourceName();
        if (name.equals(test.method().name())) {
            return name;
        }
        long earlier = namesakes.get(List.of(test.className(), name)).stream()
                .map(PointCounts::method)
                .filter(other -> other.descriptor().equals(test.method().descriptor()))
                .filter(other -> BY_POSITION.compare(other.name(), test.method().name()) < 0)
                .count();
        return earlier == 0 ? name : name + " (" + (earlier + 1) + ")";
    }
}
