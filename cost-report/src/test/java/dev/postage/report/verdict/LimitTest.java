package dev.postage.report.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LimitTest {
    private static final Origin ORIGIN = new Origin.ConfigurationLine("postage.yaml", 7);

    @ParameterizedTest
    @CsvSource({
        "instructions<=60000, instructions, 60000",
        "blocks<=153.5, blocks, 153.5",
        "bytes <= 7352, bytes, 7352",
        "cold.blocks<=7000, cold.blocks, 7000",
        "run.bytes<=0, run.bytes, 0"
    })
    void readsAbsoluteLimits(String text, String measure, BigDecimal value) throws LimitException {
        Limit limit = Limit.parse(text, ORIGIN);
        assertThat(limit.measure().label()).isEqualTo(measure);
        assertThat(limit.bound()).isEqualTo(new Bound.AtMost(value));
        assertThat(limit.origin()).isEqualTo(ORIGIN);
        assertThat(limit.needsBaseline()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"+5%, 5, 0", "+0.2%, 0.2, 0", "+2%+50, 2, 50", "+2.5%+0.125, 2.5, 0.125", "-1.5%, -1.5, 0"})
    void readsLimitsOnGrowth(String value, BigDecimal percent, BigDecimal floor) throws LimitException {
        Limit limit = Limit.parse("instructions<=" + value, ORIGIN);
        assertThat(limit.bound()).isEqualTo(new Bound.Growth(percent, floor));
        assertThat(limit.needsBaseline()).isTrue();
    }

    @Test
    void readsScenariosOnTheCommandLine() throws LimitException {
        ScopedLimit limit = ScopedLimit.parse("raw*:x:blocks<=160");
        assertThat(limit.scenarios().pattern()).isEqualTo("raw*:x");
        assertThat(limit.limit().origin()).isEqualTo(new Origin.CommandLine("raw*:x:blocks<=160"));
        assertThat(limit.fitsNone(List.of("library", "raw-batch:x"))).isFalse();
        assertThat(limit.fitsNone(List.of("library", "raw"))).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "blocks<160 | 1 | '<=' is missing. Write METRIC<=VALUE",
                "block<=160 | 1 | unknown metric 'block': use objects",
                "socket_write<=1 | 1 | unknown metric 'socket_write': use socket.writes;",
                "cold.sql<=1 | 1 | unknown metric 'sql': use one of sql.statements, sql.rows, sql.commits, sql.micros,",
                "speed<=1 | 1 | use one of instructions, objects, bytes, time, bytes.direct, retained.*, peak.bytes, compiled.bytes, uncompiled.methods, socket.*, file.*, sql.*, http.calls, waits,",
                "cold.retained.bytes<=1 | 1 | retained.bytes is only measured per message",
                "<=160 | 1 | unknown metric ''",
                "blocks<= | 9 | invalid value '': use a number",
                "blocks<=many | 9 | invalid value 'many': use a number such as 160",
                "blocks<= 1e9 | 10 | invalid value '1e9'",
                "blocks<=-5 | 9 | invalid value '-5'",
                "blocks<=+5 | 9 | invalid value '+5'",
                "blocks<=5% | 9 | invalid value '5%'",
                "blocks<=+5%+ | 9 | invalid value '+5%+'",
                "blocks<=-5%+3 | 12 | a limit that requires an improvement cannot have a floor: remove '+3'",
                "cold.blocks<=1.5 | 14 | '1.5' is not a whole number: cold.blocks is a total",
                "blocks<=1234567890123456 | 9 | invalid value '1234567890123456'"
            })
    void saysWhatIsWrongAndWhere(String text, int character, String part) {
        assertThatExceptionOfType(LimitException.class)
                .isThrownBy(() -> Limit.parse(text, ORIGIN))
                .withMessageStartingWith("limit '" + text + "', character " + character + ": ")
                .withMessageContaining(part);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "blocks<=160 | 1 | ':' is missing. Write SCENARIO:METRIC<=VALUE",
                ":blocks<=160 | 1 | the scenario is missing",
                "raw:blocks | 5 | '<=' is missing",
                "raw:block<=1 | 5 | unknown metric 'block'"
            })
    void saysWhatIsWrongOnTheCommandLine(String text, int character, String part) {
        assertThatExceptionOfType(LimitException.class)
                .isThrownBy(() -> ScopedLimit.parse(text))
                .withMessageStartingWith("limit '" + text + "', character " + character + ": ")
                .withMessageContaining(part);
    }
}
