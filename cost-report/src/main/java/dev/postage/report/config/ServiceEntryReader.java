package dev.postage.report.config;

import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.Load;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.verdict.Limit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads an entry of {@code scenarios} that describes a service and its load. */
record ServiceEntryReader(ProgramReader programs) {

    private static final Set<String> KEYS = ScenarioReader.keysWith("load", "ready", "endpoints", "script", "delivery");

    static boolean isService(YamlMapping section) {
        return Stream.of("load", "ready", "endpoints", "script").anyMatch(section::has);
    }

    ConfiguredScenario scenario(YamlMapping section) throws ConfigurationException {
        section.allow(KEYS);
        String name = section.required("name", YamlMapping::text);
        Program program = section.has("script") ? programs.scripted(section) : programs.program(section);
        ScenarioPlan plan = ScenarioPlan.ofService(
                name,
                program,
                section.values("delivery", YamlMapping::text),
                section.values("exclude", YamlMapping::text),
                load(section, program));
        YamlMapping.Parser<Limit> endpointLimit = node -> endpointLimit(node, section);
        return new ConfiguredScenario(
                Scenario.of(name, Expectation.OPEN),
                SizesReader.addTo(plan, section)
                        .withMetrics(MetricId.requested(section.values("metrics", ValueParsers::metric))),
                section.optional("limits", node -> ValueParsers.limits(node, ServiceEntryReader::totalLimit))
                        .orElse(List.of()),
                section.optional("default", ValueParsers::bool).orElse(true),
                Optional.empty(),
                section.optional("endpoints", node -> ValueParsers.limitsByPattern(node, endpointLimit))
                        .orElse(List.of()));
    }

    private static Load load(YamlMapping section, Program program) throws ConfigurationException {
        try {
            return Load.of(
                    section.required("load", ServiceEntryReader::script),
                    section.optional("ready", YamlMapping::text),
                    program);
        } catch (IllegalArgumentException e) {
            throw section.errorAt("load", e.getMessage());
        }
    }

    /** Reads a script, which unlike other values may have several lines. */
    private static String script(YamlNode node) throws ConfigurationException {
        return node instanceof YamlNode.Text script ? script.text() : YamlMapping.text(node);
    }

    private static Limit totalLimit(YamlNode node) throws ConfigurationException {
        Limit limit = ValueParsers.limit(node);
        if (limit.complexity().isPresent()) {
            throw new ConfigurationException(
                    node.position(), "complexity is measured for each endpoint. Move this limit to 'endpoints'");
        }
        return limit;
    }

    private static Limit endpointLimit(YamlNode node, YamlMapping service) throws ConfigurationException {
        Limit limit = SizesReader.limit(node, service);
        if (limit.measure().id().type().isRetained()) {
            throw new ConfigurationException(
                    node.position(),
                    "retained memory belongs to the service as a whole. Move this limit to its 'limits'");
        }
        return limit;
    }
}
