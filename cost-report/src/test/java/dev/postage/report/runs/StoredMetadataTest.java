package dev.postage.report.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.Observations.DateRead;
import dev.postage.report.runs.RunMetadata.Markers;
import dev.postage.report.runs.RunMetadata.Warnings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StoredMetadataTest {
    private static final Map<String, String> CONDITIONS = Map.of("unit", "instructions", "of.a.later.release", "1");
    private static final Map<String, String> OTHERS = Map.ofEntries(
            Map.entry("program.date", "real, because it uses a broker"),
            Map.entry("program.random", "shop.Ids shop.Keys"),
            Map.entry("program.stored", "sql.rows"),
            Map.entry("program.socketOptions", "incoming TCP; outgoing TCP with TCP_NODELAY"),
            Map.entry("program.followedTasks", "true"),
            Map.entry("program.consumers", ""),
            Map.entry("program.pendingTasks", "17"),
            Map.entry("program.libraryWarnings", "Netty 9 is not supported."),
            Map.entry("service", "shop"),
            Map.entry("service.row", "GET /orders"),
            Map.entry("program.savedBy", "an earlier release"),
            Map.entry("program.inputs", "1=3f2a stdin=*"),
            Map.entry("program.expect", "varies"),
            Map.entry("program.testShared", "300 20 640"));

    @Test
    void leavesOnlyTheConditionsInTheFingerprint() {
        RunMetadata read = StoredMetadata.read(all());

        assertThat(read.fingerprint().entries()).isEqualTo(CONDITIONS);
        assertThat(read.observations())
                .isEqualTo(new Observations(
                        Optional.of(new DateRead.Real(Optional.of("because it uses a broker"))),
                        List.of("shop.Ids", "shop.Keys"),
                        Optional.of("sql.rows"),
                        List.of("incoming TCP", "outgoing TCP with TCP_NODELAY"),
                        true,
                        Optional.of(List.of()),
                        new Workload(new TreeMap<>(Map.of("1", "3f2a", "stdin", "*")), Map.of())));
        assertThat(read.warnings()).isEqualTo(new Warnings(17, Optional.of("Netty 9 is not supported.")));
        assertThat(read.serviceRow()).hasValue(new ServiceRow("shop", "GET /orders"));
        assertThat(read.markers()).isEqualTo(new Markers(true, true, false, Optional.of(new Counts(300, 20, 640))));
    }

    @Test
    void writesWhatItHasRead() {
        assertThat(StoredMetadata.write(StoredMetadata.read(all()))).isEqualTo(all());
        assertThat(StoredMetadata.write(StoredMetadata.read(CONDITIONS))).isEqualTo(CONDITIONS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"unread", "fixed", "real", "real, because it writes to real, final.csv"})
    void keepsEachKindOfDate(String date) {
        Map<String, String> stored = Map.of("program.date", date);

        assertThat(StoredMetadata.write(StoredMetadata.read(stored))).isEqualTo(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1 2", "1 2 x", "1 2 99999999999999999999"})
    void ignoresMalformedTotals(String totals) {
        assertThat(StoredMetadata.read(Map.of("program.testShared", totals))
                        .markers()
                        .sharedTotals())
                .isEmpty();
    }

    @Test
    void leavesCallPathsToTheirOwnReaders() {
        Map<String, String> stored =
                Map.of("program.reads", "SQL", "program.repeats", "REPEAT", "program.uncountedPasses", "1 0 0 a.B");

        assertThat(StoredMetadata.read(stored).fingerprint().entries()).isEmpty();
    }

    @Test
    void aProgramThatHasBecomeAServiceHasOtherConditions() {
        assertThat(StoredMetadata.read(CONDITIONS).changedConditions(StoredMetadata.read(all())))
                .extracting(Fingerprint.Difference::name)
                .containsExactly("service", "service.row");
    }

    private static Map<String, String> all() {
        Map<String, String> all = new TreeMap<>(CONDITIONS);
        all.putAll(OTHERS);
        return all;
    }
}
