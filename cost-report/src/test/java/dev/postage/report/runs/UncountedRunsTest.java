package dev.postage.report.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.UncountedCode;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import dev.postage.report.sample.ServiceSample;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UncountedRunsTest {
    private static final UncountedRuns NONE = new UncountedRuns(Map.of(), "", 0);
    private static final String ORDERS = "GET /orders";
    private static final String HEALTH = "GET /health";
    private static final String PARSER = "shop.Parser#parse(I)V";
    private static final String PARSE = "shop.Parser.parse";
    private static final List<String> ROWS = List.of(ORDERS, HEALTH, ServiceRow.BACKGROUND, ServiceRow.TOTAL);

    @Test
    void codeThatAnEndpointRanSpoilsOnlyThatEndpointAndTheTotal() throws RunException {
        List<LoadRound> rounds = rounds(traced(PARSER), Map.of(ORDERS, PARSE), 0, 0);

        assertThat(spoiledRows(rounds)).containsExactly(ORDERS, ServiceRow.TOTAL);
        assertThat(UncountedRuns.warning(rounds)).isEmpty();
    }

    @Test
    void codeThatAJobRanSpoilsTheBackground() throws RunException {
        assertThat(spoiledRows(rounds(traced(PARSER), Map.of("Cleanup.run", PARSE), 0, 0)))
                .containsExactly(ServiceRow.BACKGROUND, ServiceRow.TOTAL);
    }

    @Test
    void codeSpoilsTheBackgroundOnlyIfItRanThereInEveryRound() throws RunException {
        assertThat(spoiledRows(rounds(traced(PARSER), Map.of(), 1, 2)))
                .containsExactly(ServiceRow.BACKGROUND, ServiceRow.TOTAL);
        assertThat(spoiledRows(rounds(traced(PARSER), Map.of(), 1, 1))).isEmpty();
        assertThat(spoiledRows(rounds(traced(PARSER), Map.of(), 0, 1))).isEmpty();
    }

    @Test
    void codeThatCannotReportItsCallersSpoilsEveryRow() throws RunException {
        List<LoadRound> rounds = rounds(List.of(new Coverage.Uncounted("shop.Parser", "unreadable")), Map.of(), 0, 0);

        assertThat(spoiledRows(rounds)).isEqualTo(ROWS);
        assertThat(UncountedRuns.warning(rounds)).isEmpty();
    }

    @Test
    void warnsAboutCodeThatNoRowRan() throws RunException {
        String rest = " could not be counted. Cold costs may be too low, but the costs per request are complete";

        assertThat(UncountedRuns.warning(rounds(traced(PARSER), Map.of(), 0, 0)))
                .contains(PARSE + rest);
        assertThat(UncountedRuns.warning(rounds(traced(PARSER, "shop.Tables", "shop.Units"), Map.of(), 0, 0)))
                .contains(PARSE + " and 2 more" + rest);
    }

    @Test
    void readsTheBackgroundRunsThatTheAgentRecorded() {
        assertThat(UncountedRuns.in(program()
                        .fingerprint(UncountedCode.IN_BACKGROUND, "3 " + PARSE)
                        .counts(4)))
                .isEqualTo(new UncountedRuns(Map.of(), PARSE, 3));
        assertThat(UncountedRuns.in(program().counts(4))).isEqualTo(NONE);
    }

    private static Stream<String> spoiledRows(List<LoadRound> rounds) {
        return ROWS.stream()
                .filter(row -> !UncountedRuns.coverage(new ServiceRow("shop", row), rounds)
                        .failed()
                        .isEmpty());
    }

    private static SampleProgram program() {
        return Samples.consumer(1_000, 1, 16);
    }

    private static List<Coverage.Uncounted> traced(String... names) {
        return Stream.of(names)
                .map(name -> new Coverage.Uncounted(name, "method too large" + UncountedCode.TRACED))
                .toList();
    }

    /** Two rounds, with the total number of background runs after each. */
    private static List<LoadRound> rounds(
            List<Coverage.Uncounted> failed, Map<String, String> byRow, long afterFirst, long afterSecond)
            throws RunException {
        ServiceSnapshot between = snapshot(200, failed, new UncountedRuns(byRow, PARSE, afterFirst));
        return List.of(
                new LoadRound(snapshot(100, failed, NONE), between),
                new LoadRound(between, snapshot(300, failed, new UncountedRuns(byRow, PARSE, afterSecond))));
    }

    private static ServiceSnapshot snapshot(long requests, List<Coverage.Uncounted> failed, UncountedRuns uncounted)
            throws RunException {
        RawCounts sample = program().countsWithoutDeliveryPoint(requests);
        RawCounts counts = new RawCounts(
                sample.fingerprint(),
                0,
                new Coverage(1, 1, 0, 0, List.of(), failed),
                sample.methods(),
                sample.types(),
                sample.snapshots(),
                sample.paths(),
                sample.deliverers(),
                sample.points(),
                sample.metrics(),
                Optional.empty(),
                sample.mixes(),
                sample.code(),
                sample.service());
        RawCounts rows = new ServiceSample(0)
                .row(ORDERS, requests, 500)
                .row(HEALTH, requests, 50)
                .at(requests);
        ServiceSnapshot plain = ServiceSnapshot.of(rows, Run.whole(requests, counts, ThreadFilter.standard()));
        ServiceSnapshot.RowWork work = new ServiceSnapshot.RowWork(Tally.of(new Counts(requests, 0, 0)), Counts.ZERO);
        return new ServiceSnapshot(
                plain.process(),
                plain.handled(),
                Map.of(ORDERS, work, HEALTH, work),
                plain.timers(),
                uncounted,
                plain.calls());
    }
}
