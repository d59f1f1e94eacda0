package dev.postage.report.cli;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.junit.TestBaselines;
import dev.postage.report.junit.TestEntry;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.Inputs;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Origin;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * What a test with {@code @MessageCost} asks for, as properties: a class path needs no quotes there. Several values of one name
 * have a number behind it, from 0.
 */
final class TestRequest {
    private final Properties properties = new Properties();

    private TestRequest() {}

    /** @throws IOException when they are no properties */
    static TestRequest read(InputStream in) throws IOException {
        TestRequest request = new TestRequest();
        try {
            request.properties.load(new InputStreamReader(in, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new IOException("what was asked for is no text of properties: " + e.getMessage(), e);
        }
        return request;
    }

    /**
     * How the test runs, with its own environment but for what would change what is counted.
     *
     * @param settings JVM options for assertions and locale, which become conditions of the cost
     */
    ScenarioPlan plan(List<String> settings, Map<String, String> environment) throws IOException {
        int inherited = Integer.parseInt(properties.getProperty("inherited", "0"));
        List<String> words = all("word");
        words.addAll(inherited, settings);
        return new ScenarioPlan(
                name(),
                new Program(words, directory(), Inputs.NONE.passingOn(environment)),
                List.of(body()),
                all("inside"),
                List.of(),
                ThreadFilter.standard(),
                is("real.clock") ? Clock.REAL : Clock.WORK,
                is("follow"),
                inherited);
    }

    String name() throws IOException {
        return value("name");
    }

    /** The end of the name that stands for the test's arguments; may be empty. */
    String labels() {
        return properties.getProperty("labels", "");
    }

    /** The test method, as {@code package.Class#method}. */
    String body() throws IOException {
        return value("delivery");
    }

    /** The project's folder. */
    Path directory() throws IOException {
        return Path.of(value("directory"));
    }

    /** The JVM options for assertions and locale: those that the test needs, else those of the entry that it is compared with. */
    List<String> settings(Optional<TestEntry> entry) {
        return needsSettings() || renews()
                ? all("setting")
                : entry.map(TestEntry::settings).orElse(List.of());
    }

    /** Whether the test has failed with Postage's own settings, and brings those of the test JVM. */
    boolean needsSettings() {
        return !all("setting").isEmpty();
    }

    /** The names of baseline entries whose test no longer exists. */
    List<String> obsolete() {
        return all("obsolete");
    }

    /** The names of baseline entries to remove; if there are any, no test is to be measured. */
    List<String> removals() {
        return all("remove");
    }

    /** In the order they were given. */
    List<Limit> limits() throws IOException {
        List<Limit> limits = new ArrayList<>();
        for (String text : all("limit")) {
            try {
                limits.add(Limit.parse(text, new Origin.CommandLine("@MessageCost")));
            } catch (LimitException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        return limits;
    }

    long messages() throws IOException {
        return Long.parseLong(value("messages"));
    }

    /** Whether each run is to have a JVM of its own, and each number of messages to be run again. */
    boolean proves() {
        return is("prove");
    }

    /** Whether the costs are to be written even where there are others. */
    boolean renews() {
        return is("baseline.renew");
    }

    /** Whether the result is to say what has changed since the baseline even where all limits are numbers that hold. */
    boolean compares() {
        return is("baseline.compare");
    }

    /** Whether a missing baseline is to be recorded even on a build server. */
    boolean records() {
        return is("baseline.record") || renews();
    }

    TestBaselines baselines() throws IOException {
        return new TestBaselines(new Baselines(Path.of(value("baseline.folder"))));
    }

    String baseline() throws IOException {
        return value("baseline.name");
    }

    /** Where the result goes for others to read. */
    Optional<Path> json() {
        return Optional.ofNullable(properties.getProperty("json")).map(Path::of);
    }

    private boolean is(String name) {
        return Boolean.parseBoolean(properties.getProperty(name));
    }

    private String value(String name) throws IOException {
        String value = properties.getProperty(name);
        if (value == null) {
            throw new IOException("no property '" + name + "' found, expected one: let the jar postage-junit ask");
        }
        return value;
    }

    private List<String> all(String name) {
        List<String> values = new ArrayList<>();
        for (String value = properties.getProperty(name + ".0"); value != null; ) {
            values.add(value);
            value = properties.getProperty(name + "." + values.size());
        }
        return values;
    }
}
