package dev.postage.report.measure.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.Inputs;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.Observations.DateRead;
import dev.postage.report.runs.ThreadFilter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a scenario gets the real date instead of the fixed one, and which of its runs are repeated. */
final class RealDateTest {
    private final DatePolicy policy = new DatePolicy();
    private final String now = Instant.now().toString();

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # story,                                   log,                       real,  repeated
            it only reads the date,                    date,                      false, false
            it connects before it reads the date,      connect;date,              true,  false
            the agent stopped it at a late contact,    date;connect;halt,         true,  true
            it reads a recent date and the fixed one,  read new.csv;date,         true,  true
            it reads a recent date but not the clock,  read new.csv,              true,  false
            its file has only old dates,               read old.csv;date,         false, false
            its file is gone,                          read gone.csv;date,        false, false
            """)
    void learnsFromARunWithTheFixedDate(String story, String log, boolean real, boolean repeated) throws Exception {
        Files.writeString(folder.resolve("new.csv"), now);
        Files.writeString(folder.resolve("old.csv"), "1999-01-01");
        ScenarioPlan plan = plan("App");

        assertThat(policy.mustRepeat(plan, plan.program(), log(log))).as(story).isEqualTo(repeated);
        assertThat(policy.startsReal(plan, plan.program(), Map.of())).isEqualTo(real);
        assertThat(policy.isReal(plan("Other"))).isFalse();
    }

    @Test
    void runsAreMixedOnlyIfOneThatWasKeptHadReadTheFixedDate() {
        ScenarioPlan reader = plan("Reader");
        ScenarioPlan other = plan("Other");
        policy.mustRepeat(reader, reader.program(), log("date"));
        policy.mustRepeat(other, other.program(), log("read gone.csv"));
        assertThat(policy.isMixed(reader)).isFalse();

        policy.mustRepeat(reader, reader.program(), log("connect"));
        policy.mustRepeat(other, other.program(), log("connect"));

        assertThat(policy.isMixed(reader)).isTrue();
        assertThat(policy.isMixed(other)).isFalse();
    }

    @Test
    void aBrokerOrARecentInputNeedsTheRealDateFromTheStart() throws Exception {
        Files.writeString(folder.resolve("new.csv"), now);

        assertThat(dateOf(plan("App", "{broker}"))).isEqualTo(real("because it uses a broker"));
        assertThat(List.of(
                        dateOf(plan("App", now)),
                        dateOf(plan("-Dsince=" + now, "App")),
                        dateOf(plan(Inputs.of(List.of("SINCE=" + now), Optional.empty()), "App")),
                        dateOf(plan(Inputs.of(List.of(), Optional.of("new.csv")), "App"))))
                .containsOnly(real("because it is given a recent date as input"));
    }

    @Test
    void aDateInTheClassPathOrAnInheritedVariableIsNoInput() throws Exception {
        assertThat(dateOf(plan("-cp", "build-" + now.substring(0, 10), "App"))).isEqualTo(new DateRead.Fixed());
        assertThat(dateOf(plan(Inputs.NONE.passingOn(Map.of("BUILD_STARTED", now)), "App")))
                .isEqualTo(new DateRead.Fixed());
    }

    @Test
    void reportsTheFirstReasonForTheRealDate() {
        ScenarioPlan plan = plan("App");
        ContactLog log = log("write out/orders.csv;connect;date");
        policy.mustRepeat(plan, plan.program(), log);

        assertThat(policy.observed(plan, true, false, log)).hasValue(real("because it writes to orders.csv"));
        assertThat(policy.observed(plan, true, true, log("connect"))).hasValue(new DateRead.Unread());
    }

    @Test
    void aJvmThatCannotHaveTheFixedDateNeedsNoReason() {
        assertThat(policy.observed(plan("App"), false, false, log("date")))
                .hasValue(new DateRead.Real(Optional.empty()));
        assertThat(policy.observed(plan("App"), false, false, log("connect"))).isEmpty();
    }

    private static DateRead real(String reason) {
        return new DateRead.Real(Optional.of(reason));
    }

    private DateRead dateOf(ScenarioPlan plan) throws LaunchException {
        return policy.observed(plan, true, policy.startsReal(plan, plan.program(), Map.of()), log("date"))
                .orElseThrow();
    }

    private ScenarioPlan plan(String... words) {
        return plan(Inputs.NONE, words);
    }

    private ScenarioPlan plan(Inputs inputs, String... words) {
        return new ScenarioPlan(
                "app", new Program(List.of(words), folder, inputs), List.of(), List.of(), ThreadFilter.standard());
    }

    private static ContactLog log(String entries) {
        return new ContactLog(Stream.of(entries.split(";", -1))
                .map(entry -> (entry + " ").split(" ", 2))
                .map(parts -> new ContactLog.Entry(parts[0], parts[1].strip()))
                .toList());
    }
}
