package dev.postage.report.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.MetricId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lines of an entry are separated by semicolons. */
final class EntryMigrationTest {
    private static final String EARLIER = "0.1.0-SNAPSHOT+2";
    private static final String TODAY = "0.1.0-SNAPSHOT+3";
    private static final String LIMITS = "limits instructions<=+50%;";

    @Test
    void addsTheDefaultLimitsThatAnEarlierEntryLacksAndKeepsItsOwn() throws Exception {
        assertThat(entry(EARLIER, LIMITS).defaultLimits())
                .extracting(DefaultLimit::text)
                .containsExactly("instructions<=+50%", "objects<=+2%", "bytes<=+10%+256");
        assertThat(entry(TODAY, LIMITS).defaultLimits())
                .extracting(DefaultLimit::text)
                .containsExactly("instructions<=+50%");
    }

    @Test
    void givesTheRowOfAServiceTheLimitsOfItsKind() throws Exception {
        assertThat(entry(EARLIER, "limits;condition service shop;condition service.row (background)")
                        .defaultLimits())
                .extracting(DefaultLimit::text)
                .contains("instructions<=+200%+10000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HANDED_OVER_TASKS | condition counted.inside a.B#c | condition counted.inside a.B#c and the tasks they hand over
            AWAITED_ANSWERS | condition counted.threads request: GET / | condition counted.threads request: GET /;metrics sql.rows
            DIRECT_BUFFERS | metrics waits | metrics bytes.direct
            VIRTUAL_THREADS | metrics time;work d9e9d57a branch=1 | metrics time;work 1a7d593d branch=1
            REAL_DATE | condition clock work | condition clock work;condition program.date unread
            HANDLERS | condition service shop | condition service shop;condition service.rows 2
            """)
    void marksWhatAnEarlierEntryOmitsEvenAfterItsFileIsWrittenAgain(Omission omission, String without, String with)
            throws Exception {
        assertThat(rewritten(entry(EARLIER, LIMITS + without)).scope().omissions())
                .contains(omission);
        assertThat(rewritten(entry(EARLIER, LIMITS + with)).scope().omissions()).doesNotContain(omission);
        assertThat(entry(TODAY, LIMITS + without).scope().omissions()).isEmpty();
    }

    @Test
    void marksRetainedMemoryThatMayIncludeStaleEntries() throws Exception {
        String retains = LIMITS + "metrics retained.objects;metric retained.objects 1;item retained.objects 1 ";

        assertThat(entry(EARLIER, retains + "java.util.WeakHashMap$Entry")
                        .scope()
                        .omissions())
                .contains(Omission.STALE_ENTRIES);
        assertThat(entry(EARLIER, retains + "shop.Order").scope().omissions()).doesNotContain(Omission.STALE_ENTRIES);
    }

    @Test
    void takesTheAgentsOwnClassesOffTheExcludedOnesOnce() throws Exception {
        Recorded entry = entry("unpackaged", LIMITS + "cold 1 0 0;run 1 0 0;uncounted 0 160 0");

        assertThat(entry.scope().coverage().excluded()).isEqualTo(3);
        assertThat(rewritten(entry)).isEqualTo(entry);
    }

    @Test
    void savingTheSameCostAgainGivesTodaysEntry() throws Exception {
        Recorded now = entry(TODAY, LIMITS);

        assertThat(new EntryUpdate(entry(EARLIER, LIMITS), now).merged()).isEqualTo(now);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AWAITED_ANSWERS | metrics socket.roundtrips;metric socket.roundtrips 1 | socket.roundtrips
            AWAITED_ANSWERS | metrics socket.roundtrips | ''
            DIRECT_BUFFERS | metrics time;work 1a7d593d direct-buffer-byte=1 | time
            DIRECT_BUFFERS | metrics time;work 1a7d593d branch=1 | ''
            VIRTUAL_THREADS | metrics time;work 1a7d593d virtual-thread-start=1 | time
            VIRTUAL_THREADS | metrics time;work 1a7d593d branch=1 | ''
            STALE_ENTRIES | metrics time;work 1a7d593d branch=1 | retained.bytes
            REAL_DATE | condition program.date real | time socket.roundtrips retained.bytes bytes
            REAL_DATE | condition program.date fixed | ''
            HANDLERS | condition service shop | time socket.roundtrips bytes
            """)
    void anOmissionAffectsOnlyTheValuesThatItCanMove(Omission omission, String lines, String expected)
            throws Exception {
        Recorded now = entry(TODAY, LIMITS + lines);

        List<String> affected = Stream.of("time", "socket.roundtrips", "retained.bytes", "bytes")
                .filter(label -> omission.affects(MetricId.parse(label).orElseThrow(), now))
                .toList();

        assertThat(String.join(" ", affected)).isEqualTo(expected);
    }

    private static Recorded rewritten(Recorded entry) throws BaselineFormatException {
        SortedMap<String, Recorded> entries = new TreeMap<>(Map.of("shop", PackageSummary.of(entry)));
        return BaselineReader.read("main.txt", BaselineWriter.text(entries)).get("shop");
    }

    private static Recorded entry(String agent, String lines) throws BaselineFormatException {
        String text = """
                baseline-version 4
                columns instructions blocks bytes
                scenario shop
                  messages 1
                  steady 100 1 16
                  %s
                  condition agent.version %s
                  condition unit instructions
                """.formatted(lines.replace(";", "\n  "), agent);
        return BaselineReader.read("main.txt", text).get("shop");
    }
}
