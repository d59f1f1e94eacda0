package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.CountSteps;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A run of {@code postage count} with the cost that it measured, which can be judged again without starting a JVM. */
record Measurement(CommandLineRun run, Cost cost) {
    /** @param arguments the words after {@code count}; source lines take further JVMs, and are only measured with {@code --lines} */
    static Measurement of(Path folder, List<String> arguments) throws IOException {
        return of(folder, arguments, Map.of());
    }

    /** The same with more variables in the command's environment. */
    static Measurement of(Path folder, List<String> arguments, Map<String, String> variables) throws IOException {
        List<Judged> judged = new ArrayList<>();
        List<String> words = new ArrayList<>(arguments);
        if (!words.contains("--lines")) {
            words.add(0, "--no-lines");
        }
        CommandLineRun run = CommandLineRun.of(folder, variables, console -> {
            Report report = CountSteps.measure(console.console(), words.toArray(String[]::new));
            judged.addAll(report.judged());
            return report.exitCode().code();
        });
        assertThat(judged).as(() -> run.out() + run.err()).hasSize(1);
        return new Measurement(run, judged.get(0).cost());
    }

    /** Checks the exit code. */
    Measurement ends(int expected) {
        run.ends(expected);
        return this;
    }

    String out() {
        return run.out();
    }

    /** What the command does with this cost in that folder, given other options for limits, baselines and output files. */
    CommandLineRun judged(Path folder, String... options) throws IOException {
        return CommandLineRun.of(folder, Map.of(), console -> CountSteps.judge(console.console(), cost, options));
    }

    /** The same runs, as if they had been made without {@code --exact}. */
    Measurement withoutExact() {
        Scenario open = Scenario.of(cost.scenario().name(), Expectation.OPEN);
        return new Measurement(run, Cost.of(open, List.of(cost.runs()), Owners.standard()));
    }
}
