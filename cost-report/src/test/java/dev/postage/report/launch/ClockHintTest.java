package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.measure.runner.RunObservations;
import dev.postage.report.runs.Observations.DateRead;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClockHintTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "com.nimbusds.jwt.proc.BadJWTException: Expired JWT: the token has expired",
                "Signature expired: 20261020T101011Z is now earlier than 20261218T130000Z",
                "The difference between the request time and the current time is too large (RequestTimeTooSkewed)",
                "KrbException: Clock skew too great (37)",
                "JWT not yet valid"
            })
    void suggestsTheRealClockIfADateWasRejected(String line) {
        List<String> lines = List.of("starting", line);
        assertThat(new RunObservations(Optional.of(new DateRead.Fixed()), List.of(), false).hints(lines, false))
                .contains("--clock real");
        assertThat(new RunObservations(Optional.of(new DateRead.Fixed()), List.of(), false).hints(lines, true))
                .endsWith("realClock = true in @MessageCost")
                .doesNotContain("--");
        assertThat(new RunObservations(Optional.of(new DateRead.Real(Optional.empty())), List.of(), false)
                        .hints(lines, false))
                .isEmpty();
    }

    @Test
    void givesNoHintForOtherFailures() {
        assertThat(ClockHint.of(List.of("java.net.ConnectException: Connection refused"), false))
                .isEmpty();
        assertThat(ClockHint.of(List.of("the lease expired in 3 tokens"), false))
                .isEmpty();
    }
}
