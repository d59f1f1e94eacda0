package dev.postage.report.config.selection;

import dev.postage.report.config.BrokerPrograms;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.config.RunDefaults;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.jmh.BenchmarkSuite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Makes the JMH benchmarks of a command line look like the scenarios of a configuration. */
public final class Benchmarks {
    /**
     * The time limit of a benchmark, which is also the default of a configuration. A program's time limit would let one
     * benchmark that hangs hold up all others for too long.
     */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(60);

    /** Only for the commands that cannot give each case its own N. */
    private static final long MESSAGES = 1_000;

    private Benchmarks() {}

    /**
     * The cases that a JMH command line selects. Tells the user if a case is not run with the settings that it asks
     * for.
     *
     * @throws UsageException if there are none or too many
     */
    public static List<ScenarioPlan> cases(ScenarioPlan command, Consumer<String> notes) {
        return selected(command, notes, BenchmarkSuite::cases);
    }

    /**
     * The only case of a JMH command line, or the plan itself for any other program.
     *
     * @throws UsageException if there are none or several
     */
    public static ScenarioPlan single(ScenarioPlan command, Consumer<String> notes) {
        return BenchmarkSuite.isStartedBy(command.program())
                ? selected(command, notes, BenchmarkSuite::onlyCase)
                : command;
    }

    private static <T> T selected(ScenarioPlan command, Consumer<String> notes, Function<BenchmarkSuite, T> choice) {
        try {
            BenchmarkSuite suite = BenchmarkSuite.of(command);
            T chosen = choice.apply(suite);
            suite.notes().forEach(notes);
            return chosen;
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }

    /**
     * The cases as a configuration's scenarios, without limits of their own.
     *
     * @param cases at least one
     */
    public static ScenarioSelection selection(List<ScenarioPlan> cases, Expectation expectation) {
        return selection(cases, expectation, TIME_LIMIT);
    }

    /** Presents any programs as a configuration's scenarios, with a time limit for each run. */
    public static ScenarioSelection selection(List<ScenarioPlan> cases, Expectation expectation, Duration timeLimit) {
        List<ConfiguredScenario> scenarios = new ArrayList<>();
        for (ScenarioPlan plan : cases) {
            Scenario scenario = Scenario.of(plan.name(), expectation);
            scenarios.add(new ConfiguredScenario(scenario, plan, List.of(), true, Optional.empty(), List.of()));
        }
        Path file = cases.getFirst().program().directory().resolve("postage.yaml");
        RunDefaults defaults = new RunDefaults(MESSAGES, timeLimit, Optional.empty());
        return ScenarioSelection.all(
                new Configuration(file, defaults, Owners.standard(), BrokerPrograms.NONE, scenarios));
    }
}
