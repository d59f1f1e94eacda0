package dev.postage.report.config;

import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.jmh.BenchmarkSuite;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.ScopedLimit;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads an entry of {@code scenarios} that starts JMH. It stands for one scenario per benchmark and set of parameters. */
record BenchmarkReader(ProgramReader programs) {
    private static final String CASES = "cases";

    /** {@code follow} is ignored, but stored files may have it. */
    private static final Set<String> KEYS = ScenarioReader.keysWith("follow", "threads", "clock", "expect", CASES);

    /**
     * Whether a scenario starts JMH. A misspelt {@code main} or {@code jar} is left to the reader of ordinary
     * scenarios, which explains it.
     */
    boolean startsJmh(YamlMapping section) {
        if (section.has("replay")) {
            return false;
        }
        try {
            return !ServiceEntryReader.isService(section) && BenchmarkSuite.isStartedBy(programs.program(section));
        } catch (ConfigurationException _) {
            return false;
        }
    }

    /** @param reader reads the keys that all scenarios have */
    List<ConfiguredScenario> scenarios(YamlMapping section, ScenarioReader reader) throws ConfigurationException {
        section.allow(KEYS);
        ConfiguredScenario entry = reader.scenario(section, "JMH");
        List<ScenarioPlan> cases = cases(entry.plan(), section);
        List<ScopedLimit> ofCases =
                section.optional(CASES, node -> limits(node, section, cases)).orElse(List.of());
        String prefix = section.optional("name", YamlMapping::text)
                .map(name -> name + " ")
                .orElse("");
        return cases.stream()
                .map(plan -> scenario(entry, plan, prefix + plan.name(), ofCases))
                .toList();
    }

    private static List<ScenarioPlan> cases(ScenarioPlan command, YamlMapping section) throws ConfigurationException {
        try {
            return BenchmarkSuite.of(command).cases();
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(section.position(), e.getMessage());
        }
    }

    private static List<ScopedLimit> limits(YamlNode node, YamlMapping section, List<ScenarioPlan> cases)
            throws ConfigurationException {
        List<ScopedLimit> limits = ValueParsers.limitsByPattern(node, limit -> SizesReader.limit(limit, section));
        List<String> names = cases.stream().map(ScenarioPlan::name).toList();
        List<String> unmatched = ScopedLimit.unmatched(limits, names);
        if (!unmatched.isEmpty()) {
            String pattern = unmatched.getFirst();
            String message = "'" + pattern + "' matches no benchmark. Use one of: " + String.join(", ", names);
            throw YamlMapping.section(node).errorAt(pattern, message);
        }
        return limits;
    }

    private static ConfiguredScenario scenario(
            ConfiguredScenario entry, ScenarioPlan plan, String name, List<ScopedLimit> ofCases) {
        Stream<Limit> own = ofCases.stream()
                .filter(limit -> limit.scenarios().matches(plan.name()))
                .map(ScopedLimit::limit);
        List<Limit> limits = Stream.concat(entry.limits().stream(), own).toList();
        return new ConfiguredScenario(
                Scenario.of(name, entry.scenario().expectation()),
                plan.called(name).withMetrics(Limit.requestedMetrics(limits)),
                limits,
                entry.byDefault(),
                entry.clock(),
                List.of());
    }
}
