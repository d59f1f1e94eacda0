package dev.postage.report.read;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.report.cost.suite.HandedOverCost;
import dev.postage.report.cost.suite.ProcessCost;
import dev.postage.report.cost.suite.RowDetails;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.CountsDecoder;
import dev.postage.report.runs.Items;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads what a counts file says about requests and background work. */
final class ServiceRowReader {
    private ServiceRowReader() {}

    /** @param index an index of the file's tests */
    static RowKind kind(RawCounts counts, int index) {
        return counts.service()
                .map(service -> service.rows().get(index).kind())
                .map(kind -> kind == ServiceCounts.Kind.HANDLER ? RowKind.LISTENER : RowKind.valueOf(kind.name()))
                .orElse(RowKind.TEST);
    }

    static RowDetails row(RawCounts counts, int index, CountsDecoder decoder) {
        if (counts.service().isEmpty()) {
            return RowDetails.TEST;
        }
        PointCounts named = counts.points().get(index);
        boolean failed = named.className().isEmpty() && named.sourceName().endsWith(ServiceCounts.FAILED);
        // a handler's runs are judged as requests, unlike those that are nested in a test
        boolean handler = named.className().isEmpty() && HandlerRow.is(named.sourceName());
        ServiceCounts.Row row = counts.service().get().rows().get(index);
        HandedOverCost cost = new HandedOverCost(decoder.of(row.firstHandedOver()), decoder.of(row.laterHandedOver()));
        return new RowDetails(kind(counts, index), failed, row.nested() && !handler, row.continued(), cost, false);
    }

    /** @param rows the rows of the same file */
    static ProcessCost process(ServiceCounts service, List<TestCost> rows, CountsDecoder decoder) {
        TreeMap<String, Counts> background = new TreeMap<>();
        service.background()
                .forEach(group -> background.put(group.name(), Items.removedFrom(decoder.of(group.cost()))));
        Counts startup = Objects.requireNonNullElse(background.remove(ServiceCounts.STARTUP), Counts.ZERO);
        Map<Boolean, Counts> ofTests = rows.stream()
                .collect(Collectors.partitioningBy(
                        row -> row.row().kind() == RowKind.TEST,
                        Collectors.reducing(Counts.ZERO, ServiceRowReader::inNoOtherRow, Counts::plus)));
        return new ProcessCost(
                service.untilMs() - service.sinceMs(), startup, ofTests.get(true), ofTests.get(false), background);
    }

    private static Counts inNoOtherRow(TestCost cost) {
        RowDetails row = cost.row();
        return Items.removedFrom(
                row.nested() ? row.handedOver().total() : cost.allRuns().total());
    }

    static boolean isSnapshot(RawCounts counts) {
        return counts.service().filter(ServiceCounts::running).isPresent();
    }

    /** Whether the JVM has run tests, or has loaded test classes and so may have been about to. */
    static boolean runsTests(RawCounts counts) {
        return IntStream.range(0, counts.points().size()).anyMatch(index -> kind(counts, index) == RowKind.TEST)
                || counts.code().stream()
                        .flatMap(code -> code.classFiles().stream())
                        .anyMatch(CodeCounts.ClassFile::ofTests);
    }
}
