package dev.postage.report.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.sample.SampleLines;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DateUseTest {
    @ParameterizedTest
    @CsvSource({
        "org.slf4j.Logger#info, true",
        "java.time.Instant#now, false",
        "java.lang.System#currentTimeMillis, false",
        "java.time.Clock#millis, false",
        "java.util.Calendar#getInstance, false"
    })
    void theDateIsIncidentalUnlessTheProgramsOwnLinesReadIt(String callee, boolean incidental) throws RunException {
        Cost cost = SampleLines.tariff().line(42, callee, 5_000, 1).cost("fees", DateUseTest::readingDate);

        assertThat(DateUse.isIncidental(cost)).isEqualTo(incidental);
    }

    @ParameterizedTest
    @CsvSource({
        "java.time.LocalDate, now, false",
        "java.time.YearMonth, now, false",
        "java.time.LocalDate, parse, true",
        "java.time.Instant, now, true"
    })
    void aLibraryMayTakeATimestampButNotAskForToday(String type, String method, boolean incidental)
            throws RunException {
        Cost cost = SampleLines.tariff()
                .cost(
                        "fees",
                        program -> readingDate(program)
                                .method(type, method, "()V", Samples.counts(50, 0, 0), Samples.counts(0, 0, 0)));

        assertThat(DateUse.isIncidental(cost)).isEqualTo(incidental);
    }

    @Test
    void aDateThatWasNeverReadIsNotIncidental() throws RunException {
        Cost unread = SampleLines.tariff().cost("fees", program -> program.fingerprint(StoredMetadata.DATE, "unread"));

        assertThat(DateUse.isIncidental(unread)).isFalse();
        assertThat(DateUse.isIncidental(SampleLines.tariff().cost())).isFalse();
    }

    @Test
    void theDateMayMatterIfTheLinesAreUnknown() throws RunException {
        assertThat(DateUse.isIncidental(Samples.cost("fees", readingDate(Samples.consumer(1_000, 1, 16)))))
                .isFalse();
    }

    private static SampleProgram readingDate(SampleProgram program) {
        return program.fingerprint(StoredMetadata.DATE, "fixed");
    }
}
