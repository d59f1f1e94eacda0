package dev.postage.report.config;

import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.Load;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.Glob;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.ScopedLimit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads an entry of {@code scenarios} that describes a service and its load. */
record ServiceReader(ProgramReader programs) {

    private static final Set<String> OWN_KEYS = Set.of("load", "ready", "endpoints", "script");

    private static final Set<String> KEYS = Stream.of(
                    OWN_KEYS,
                    ProgramReader.KEYS,
                    SizesReader.KEYS,
                    Set.of("name", "stdin", "delivery", "exclude", "limits", "metrics", "default"))
            .flatMap(Set::stream)
            .collect(Collectors.toUnmodifiableSet());

    static boolean isService(YamlMapping section) {
        return OWN_KEYS.stream().anyMatch(section.entries()::containsKey);
    }

    ConfiguredScenario scenario(YamlMapping section) throws ConfigurationException {
        section.allow(KEYS);
        String name = section.required("name", YamlMapping::text);
        Program program =
                section.entries().containsKey("script") ? programs.scripted(section) : programs.program(section);
        ScenarioPlan plan = ScenarioPlan.ofService(
                name,
                program,
                section.values("delivery", YamlMapping::text),
                section.values("exclude", YamlMapping::text),
                load(section, program));
        return new ConfiguredScenario(
                Scenario.of(name, Expectation.OPEN),
                SizesReader.addTo(plan, section)
                        .withMetrics(MetricId.requested(section.values("metrics", ValueParsers::metric))),
                section.values("limits", ServiceReader::totalLimit),
                section.optional("default", ValueParsers::bool).orElse(true),
                Optional.empty(),
                section.optional("endpoints", node -> endpoints(node, section)).orElse(List.of()));
    }

    private static Load load(YamlMapping section, Program program) throws ConfigurationException {
        try {
            return Load.of(
                    section.required("load", ServiceReader::script),
                    section.optional("ready", YamlMapping::text),
                    program);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(section.entries().get("load").key(), e.getMessage());
        }
    }

    /** Unlike other values, it may have several lines. */
    private static String script(YamlNode node) throws ConfigurationException {
        return node instanceof YamlNode.Text script ? script.text() : YamlMapping.text(node);
    }

    private static List<ScopedLimit> endpoints(YamlNode node, YamlMapping service) throws ConfigurationException {
        return YamlMapping.section(node)
                .all(limits -> YamlMapping.list(limits, limit -> endpointLimit(limit, service)))
                .entrySet()
                .stream()
                .flatMap(row -> row.getValue().stream().map(limit -> new ScopedLimit(new Glob(row.getKey()), limit)))
                .toList();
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
