package dev.postage.report.config.selection;

import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.files.Spelling;
import dev.postage.report.launch.Program;
import dev.postage.report.measure.Broker;
import dev.postage.report.measure.Parallelism;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.runs.Glob;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Limit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The scenarios of a configuration that a command measures.
 *
 * @param scenarios in the order of the configuration
 */
public record ScenarioSelection(Configuration configuration, List<ConfiguredScenario> scenarios) {

    /** All scenarios of the configuration. */
    public static ScenarioSelection all(Configuration configuration) {
        return new ScenarioSelection(configuration, configuration.scenarios());
    }

    /**
     * The scenarios that match any of the patterns; without patterns, those that are measured by default.
     *
     * @throws UsageException if a pattern matches none, or if none is measured by default
     */
    public ScenarioSelection matching(List<String> patterns) {
        if (patterns.isEmpty()) {
            return where(
                    ConfiguredScenario::byDefault,
                    "every scenario has 'default: false', so choose one with --scenario. Available scenarios: ");
        }
        Set<String> matched = new HashSet<>();
        for (String pattern : patterns) {
            Glob glob = new Glob(pattern);
            matched.addAll(where(
                            each -> glob.matches(each.name()),
                            "--scenario " + pattern + " matches no scenario." + Spelling.hint(pattern, names())
                                    + " Available scenarios: ")
                    .names());
        }
        return new ScenarioSelection(
                configuration,
                scenarios.stream().filter(each -> matched.contains(each.name())).toList());
    }

    /**
     * The scenario with this name.
     *
     * @throws UsageException if there is none
     */
    public ScenarioSelection named(String name) {
        return where(
                each -> each.name().equals(name),
                "there is no scenario '" + name + "'." + Spelling.hint(name, names()) + " Available scenarios: ");
    }

    /** Whether one of the scenarios has a limit that needs a baseline. */
    public boolean limitsGrowth() {
        return scenarios.stream()
                .anyMatch(each -> each.limits().stream().anyMatch(Limit::needsBaseline)
                        || each.endpointLimits().stream()
                                .anyMatch(scoped -> scoped.limit().needsBaseline()));
    }

    /** The names of the scenarios. */
    public List<String> names() {
        return scenarios.stream().map(ConfiguredScenario::name).toList();
    }

    /**
     * The result of {@link #broker}, if one of the scenarios needs a broker.
     *
     * @throws UsageException if it is needed and not configured
     */
    public Optional<Broker> brokerIfNeeded(Optional<String> asked) {
        return scenarios.stream().anyMatch(each -> each.plan().needsBroker())
                ? Optional.of(broker(asked))
                : Optional.empty();
    }

    /**
     * The broker with this name or address; by default the first one of the configuration.
     *
     * @throws UsageException if there is no such broker, or no feeder
     */
    public Broker broker(Optional<String> asked) {
        Program feeder = configuration
                .messaging()
                .feeder()
                .orElseThrow(() -> new UsageException(configuration.file()
                        + " has no 'feeder'. Add one that names the program that fills the queues"));
        if (asked.isPresent() && asked.get().contains("://")) {
            return new Broker.Address(asked.get(), feeder);
        }
        Map<String, Program> brokers = configuration.messaging().brokers();
        String name = asked.or(() -> brokers.keySet().stream().findFirst())
                .orElseThrow(() -> new UsageException(
                        configuration.file() + " defines no broker. Pass a broker's address with --broker"));
        if (!brokers.containsKey(name)) {
            throw new UsageException("--broker " + name + " is not a known broker. Give an address, or one of: "
                    + String.join(", ", brokers.keySet()));
        }
        return new Broker.Own(name, brokers.get(name), feeder);
    }

    /**
     * A request for these scenarios.
     *
     * @param planner adapts each scenario to the command's options
     * @param jobs how many to measure at once; by default the configuration or the machine decides
     * @throws UsageException if {@code jobs} is out of range
     */
    public Request request(
            Function<ConfiguredScenario, PlannedScenario> planner,
            RunSeries series,
            Optional<Integer> jobs,
            Judge judge,
            boolean ratchet) {
        jobs.ifPresent(wanted -> UsageException.requireRange("--jobs", wanted, 1, Configuration.MOST_JOBS));
        List<PlannedScenario> planned = scenarios.stream().map(planner).toList();

        return new Request(planned, series, parallelism(jobs), configuration.owners(), judge, ratchet);
    }

    private Parallelism parallelism(Optional<Integer> asked) {
        Optional<Integer> jobs = asked.or(configuration.defaults()::jobs);
        if (jobs.isPresent()) {
            return new Parallelism(jobs.get(), true);
        }
        return scenarios.size() == 1 ? Parallelism.NONE : DefaultParallelism.here();
    }

    /** @param complaint the error message if no scenario passes the filter; the available names are appended */
    private ScenarioSelection where(Predicate<ConfiguredScenario> filter, String complaint) {
        List<ConfiguredScenario> chosen = scenarios.stream().filter(filter).toList();
        if (chosen.isEmpty()) {
            throw new UsageException(complaint + String.join(", ", names()));
        }
        return new ScenarioSelection(configuration, chosen);
    }
}
