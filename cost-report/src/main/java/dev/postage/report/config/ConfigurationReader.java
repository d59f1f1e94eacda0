package dev.postage.report.config;

import dev.postage.report.cost.Owners;
import dev.postage.report.launch.Load;
import dev.postage.report.launch.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the top-level keys of {@code postage.yaml}. */
final class ConfigurationReader {
    private static final Set<String> KEYS = Set.of(
            "schema",
            "messages",
            "timeLimit",
            "jobs",
            "classPath",
            "owners",
            "brokers",
            "feeder",
            "throughput",
            "scenarios");
    private static final long MESSAGES = 1_000;
    private static final Duration TIME_LIMIT = Duration.ofSeconds(60);
    private static final Duration SERVICE_TIME_LIMIT = Duration.ofMinutes(10);

    private final Path file;
    private final Optional<String> classPath;

    /** @param classPath the class path to use if the file sets none */
    ConfigurationReader(Path file, Optional<String> classPath) {
        this.file = file;
        this.classPath = classPath;
    }

    Configuration configuration(YamlMapping top) throws ConfigurationException {
        if (!top.entries().containsKey("schema")) {
            // it may be mistyped, whereas a newer schema explains unknown keys
            top.allow(KEYS);
        }
        SchemaVersion schema = top.required("schema", SchemaVersion::of);
        top.allow(KEYS);
        ProgramReader programs = new ProgramReader(
                folder(),
                top.entries().containsKey("classPath")
                        ? Optional.of(top.entries().get("classPath").value())
                        : Optional.empty(),
                classPath);
        List<Boolean> services = top.values(
                "scenarios", node -> node instanceof YamlMapping section && ServiceReader.isService(section));
        List<Boolean> costly = top.values(
                "scenarios",
                node -> node instanceof YamlMapping section
                        && (ServiceReader.isService(section)
                                || section.entries().containsKey("sizes")));
        return new Configuration(
                file,
                top.optional("messages", ConfigurationReader::messages)
                        .orElse(costly.contains(false) ? MESSAGES : Load.MESSAGES),
                top.optional("timeLimit", ValueParsers::duration)
                        .orElse(services.contains(true) ? SERVICE_TIME_LIMIT : TIME_LIMIT),
                top.optional("jobs", ConfigurationReader::jobs).orElse(1),
                top.optional("owners", ConfigurationReader::owners).orElseGet(Owners::standard),
                brokers(top, programs),
                top.optional("feeder", node -> programs.service(YamlMapping.section(node))),
                top.optional("throughput", node -> throughput(YamlMapping.section(node), programs)),
                top.required(
                        "scenarios",
                        node -> scenarios(node, new ScenarioReader(programs, schema), new BenchmarkReader(programs))),
                schema == SchemaVersion.OPEN && !top.entries().containsKey("jobs"));
    }

    private Path folder() {
        Path parent = file.toAbsolutePath().normalize().getParent();
        return parent == null ? file.toAbsolutePath() : parent;
    }

    private static long messages(YamlNode node) throws ConfigurationException {
        long messages = ValueParsers.number(node);
        if (messages < 2) {
            throw YamlMapping.unexpected(node, "at least 2, because a steady cost is the difference between two runs");
        }
        return messages;
    }

    private static int jobs(YamlNode node) throws ConfigurationException {
        long jobs = ValueParsers.number(node);
        if (jobs < 1 || jobs > Configuration.MOST_JOBS) {
            throw YamlMapping.unexpected(
                    node,
                    "1 to " + Configuration.MOST_JOBS
                            + " (the number of scenarios measured at once, each in a JVM with a 1 GB heap)");
        }
        return (int) jobs;
    }

    private static Owners owners(YamlNode node) throws ConfigurationException {
        Map<String, List<String>> owners = YamlMapping.section(node).all(YamlMapping::texts);
        try {
            return new Owners(owners, Optional.empty());
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(node.position(), e.getMessage());
        }
    }

    private static ThroughputPrograms throughput(YamlMapping section, ProgramReader programs)
            throws ConfigurationException {
        section.allow(Set.of("consumer", "feeder"));
        return new ThroughputPrograms(
                section.required("consumer", node -> programs.service(YamlMapping.section(node))),
                section.required("feeder", node -> programs.service(YamlMapping.section(node))));
    }

    private static Map<String, Program> brokers(YamlMapping top, ProgramReader programs) throws ConfigurationException {
        return top.optional(
                        "brokers",
                        node -> YamlMapping.section(node).all(broker -> programs.service(YamlMapping.section(broker))))
                .orElseGet(LinkedHashMap::new);
    }

    private static List<ConfiguredScenario> scenarios(YamlNode node, ScenarioReader reader, BenchmarkReader benchmarks)
            throws ConfigurationException {
        Map<String, Position> names = new HashMap<>();
        List<ConfiguredScenario> scenarios = new ArrayList<>();
        for (YamlMapping section : YamlMapping.list(node, YamlMapping::section)) {
            for (ConfiguredScenario scenario : benchmarks.startsJmh(section)
                    ? benchmarks.scenarios(section, reader)
                    : List.of(reader.scenario(section))) {
                Position earlier = names.putIfAbsent(scenario.name(), section.position());
                if (earlier != null) {
                    throw new ConfigurationException(
                            section.position(),
                            "a scenario named '" + scenario.name() + "' is already defined on line " + earlier.line()
                                    + ". Rename one of them");
                }
                scenarios.add(scenario);
            }
        }
        if (scenarios.isEmpty()) {
            throw YamlMapping.unexpected(node, "at least one scenario");
        }
        return scenarios;
    }
}
