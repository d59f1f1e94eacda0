package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A run of {@code CallsProgram} with {@code calls} metrics.
 *
 * @param totals what the agent counted
 * @param printed standard output
 */
record CallsRun(MetricTotals totals, String printed) {
    static final String PROGRAM = "dev.postage.agent.traces.CallsProgram";
    static final int UNITS = 3;
    static final String PRICES = nested("Prices#lookUp");
    static final String WORK = nested("Job#work");

    static ChildRun program() throws IOException {
        return ChildRun.ofProgram(TestJdk.tested(), Mode.FIRST_COMPILER, PROGRAM, UNITS);
    }

    static CallsRun of(ChildRun program, List<String> labels, Path folder) throws IOException {
        ChildRun run = program;
        for (String label : labels) {
            run = run.with("metrics=" + label);
        }
        Path out = folder.resolve("run.counts");
        List<String> command = new ArrayList<>(run.command(out));
        // sequential hash codes, as in users' measurements; the last flag wins
        command.add(command.indexOf("-cp"), "-XX:hashCode=3");
        ChildJvm.Ended ended = ChildJvm.run(run.jdk(), command, folder);
        assertThat(ended.err()).isEmpty();
        assertThat(ended.exitCode()).isZero();
        return new CallsRun(new MetricTotals(CountsReader.read(out)), ended.out());
    }

    static String nested(String method) {
        return calls(PROGRAM + "$" + method);
    }

    static String calls(String method) {
        return "calls(" + method + ")";
    }
}
