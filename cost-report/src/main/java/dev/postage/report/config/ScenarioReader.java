package dev.postage.report.config;

import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Loop;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.CountingRules;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.verdict.Limit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads one entry of {@code scenarios}. */
record ScenarioReader(ProgramReader programs, SchemaVersion schema) {

    private static final Expectation[] EXPECTATIONS = {Expectation.EXACT, Expectation.VARIES};
    private static final Set<String> COMMON_KEYS = Set.of("name", "stdin", "exclude", "limits", "metrics", "default");

    /** {@code follow} is ignored, but stored files may have it. */
    private static final Set<String> KEYS = keysWith(
            "delivery", "inside", "follow", "threads", "clock", "expect", "loop", "group", "load", "replay", "kind");

    /** The keys that every kind of entry may have, and those of one kind. */
    static Set<String> keysWith(String... own) {
        return Stream.of(ProgramReader.KEYS, SizesReader.KEYS, COMMON_KEYS, Set.of(own))
                .flatMap(Set::stream)
                .collect(Collectors.toUnmodifiableSet());
    }

    ConfiguredScenario scenario(YamlMapping section) throws ConfigurationException {
        if (ServiceEntryReader.isService(section)) {
            return new ServiceEntryReader(programs).scenario(section);
        }
        section.allow(KEYS);
        return scenario(section, section.required("name", YamlMapping::text));
    }

    /** Reads a section whose keys have been checked. */
    ConfiguredScenario scenario(YamlMapping section, String name) throws ConfigurationException {
        Expectation expectation = section.optional("expect", node -> ValueParsers.constant(node, EXPECTATIONS))
                .orElse(schema.expectation());
        Optional<Clock> clock = section.optional("clock", node -> ValueParsers.constant(node, Clock.values()));
        if (section.has("kind") && !section.has("replay")) {
            throw section.errorAt("kind", "'kind' only applies to the messages of 'replay'");
        }
        Program program = section.has("replay") ? programs.replay(section) : programs.program(section);
        CountingRules rules = new CountingRules(
                section.values("delivery", YamlMapping::text),
                inside(section),
                section.values("exclude", YamlMapping::text),
                threads(section),
                clock.orElse(schema.clock()),
                List.of());
        List<Limit> limits = section.optional(
                        "limits", all -> ValueParsers.limits(all, node -> SizesReader.limit(node, section)))
                .orElse(List.of());
        List<MetricId> metrics = section.values("metrics", ValueParsers::metric);
        return new ConfiguredScenario(
                new Scenario(name, expectation, placement(section)),
                SizesReader.addTo(new ScenarioPlan(name, program, rules), section)
                        .withMetrics(MetricId.requested(metrics))
                        .withMetrics(Limit.requestedMetrics(limits)),
                limits,
                section.optional("default", ValueParsers::bool).orElse(true),
                clock,
                List.of());
    }

    private ThreadFilter threads(YamlMapping section) throws ConfigurationException {
        List<String> named = section.values("threads", YamlMapping::text);
        boolean byDeliveries = named.isEmpty()
                && inside(section).isEmpty()
                && !section.values("delivery", YamlMapping::text).isEmpty();
        return byDeliveries ? schema.delivering() : ThreadFilter.of(named);
    }

    /** A replay counts only its handler, and not how the messages get there. */
    private static List<String> inside(YamlMapping section) throws ConfigurationException {
        return section.values(
                section.has("replay") && !section.has("inside") ? "delivery" : "inside", YamlMapping::text);
    }

    private static Optional<Scenario.Placement> placement(YamlMapping section) throws ConfigurationException {
        String group = section.optional("group", YamlMapping::text).orElse("");
        return section.optional("loop", node -> ValueParsers.constant(node, Loop.values()))
                .map(loop -> new Scenario.Placement(loop, group));
    }
}
