package dev.postage.report.measure.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.ThreadFilter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class DatePolicyTest {
    @Test
    void seesARecentDateInAReferencedVariable() throws Exception {
        Program program = new Program(List.of("App", "{n}", "{env:SINCE}"), Path.of(""));
        ScenarioPlan plan = new ScenarioPlan("app", program, List.of(), List.of(), ThreadFilter.standard());
        String now = Instant.now().toString();
        assertThat(new DatePolicy().startsReal(plan, program, Map.of("SINCE", now)))
                .isTrue();
        assertThat(new DatePolicy().startsReal(plan, program, Map.of("SINCE", "1999-01-01", "OTHER", now)))
                .isFalse();
    }
}
