package dev.postage.report.measure;

import static dev.postage.report.sample.Samples.consumer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The numbers are what each message counts in a run. The runs have 1, 1000 and then always 2000 messages. */
final class StoredStateTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            independent runs            | sql.statements     | 4 4 4       |       |       | false
            independent repeats         | sql.statements     | 4 4 4 4     |       |       | false
            known IDs are skipped       | sql.statements     | 4 4 3 2     | 2     |       | true
            the same without a repeat   | file.bytes.written | 80 80 40    | 0 0   |       | true
            one of many is skipped      | sql.statements     | 12 12 11 10 | 10    |       | true
            a small difference          | file.bytes.written | 80 80 80 78 |       |       | false
            chance                      | sql.statements     | 4 4 4 6     | 3     |       | false
            a cost that grows every time| sql.rows           | 1 10 20     | 20    |       | false
            each run reads what is there| sql.rows           | 1 10 30     | 50 70 |       | true
            random IDs are all stored   | sql.statements     | 1 1 1       |       | 2 2 2 | true
            fresh seeds only save work  | file.operations    | 2 2 2       |       | 1 1 1 | false
            a stored offset             | instructions       | 900 900 450 | 9 9   |       | true
            a slow first JVM            | instructions       | 99 99 99 80 |       |       | false
            random numbers do no harm   | sql.statements     | 1 1 1       |       | 1     | false
            random amounts              | file.bytes.written | 80 80 80    |       | 90 70 | false
            """)
    void makesOnlyTheRunsThatItNeedsToTell(
            String story, String metric, String made, String again, String freshSeeds, boolean found) throws Exception {
        Deque<Long> amounts = amounts(made);
        List<Run> runs = new ArrayList<>();
        while (!amounts.isEmpty()) {
            long size = List.of(1L, 1000L, 2000L).get(Math.min(runs.size(), 2));
            runs.add(run(metric, amounts.remove(), size, freshSeeds != null));
        }
        Deque<Long> repeats = amounts(again);
        Deque<Long> fresh = amounts(freshSeeds);

        Optional<MetricId> shown = new StoredState(runs)
                .find(
                        true,
                        size -> run(metric, repeats.remove(), size, false),
                        size -> run(metric, fresh.remove(), size, false));

        assertThat(shown.map(MetricId::label)).as(story).isEqualTo(found ? Optional.of(metric) : Optional.empty());
        assertThat(repeats).isEmpty();
        assertThat(fresh).isEmpty();
    }

    private static Deque<Long> amounts(String text) {
        Deque<Long> amounts = new ArrayDeque<>();
        if (text != null) {
            List.of(text.split(" ", -1)).forEach(amount -> amounts.add(Long.valueOf(amount)));
        }
        return amounts;
    }

    private static Run run(String metric, long amount, long size, boolean random) {
        SampleProgram program = metric.equals("instructions")
                ? consumer(1_000 * amount, 1, 16)
                : consumer(100, 1, 16).metric(metric, amount);
        if (random) {
            program.fingerprint(StoredMetadata.RANDOM, "shop.Ids");
        }
        try {
            return Run.withDeliveryPoint(size, program.counts(size), ThreadFilter.standard());
        } catch (RunException e) {
            throw new AssertionError(e);
        }
    }
}
