package dev.postage.report.cli;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.junit.AnnotatedTest;
import dev.postage.report.junit.TestBaselines;
import dev.postage.report.junit.TestMode;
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
 * Parses the request of a test with {@code @MessageCost}. It is sent as Java properties, in which a class path needs no
 * quoting. The elements of a list have the keys {@code NAME.0}, {@code NAME.1} and so on.
 */
final class TestRequest {
    private final Properties properties = new Properties();

    private TestRequest() {}

    /** @throws IOException if the input is not in the format of properties */
    static TestRequest read(InputStream in) throws IOException {
        TestRequest request = new TestRequest();
        try {
            request.properties.load(new InputStreamReader(in, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new IOException("the request is not in the format of Java properties: " + e.getMessage(), e);
        }
        return request;
    }

    /** @throws IOException if a limit is malformed */
    AnnotatedTest test() throws IOException {
        String labels = properties.getProperty("labels", "");
        return new AnnotatedTest(
                value("name"), labels, value("delivery"), value("baseline.name"), limits(), all("setting"));
    }

    /** How to run the test and count the metrics of its limits. Variables that would change the counts are not passed on. */
    ScenarioPlan plan(Map<String, String> environment) throws IOException {
        return new ScenarioPlan(
                value("name"),
                new Program(all("word"), directory(), Inputs.NONE.passingOn(environment)),
                List.of(value("delivery")),
                all("inside"),
                List.of(),
                ThreadFilter.standard(),
                is("real.clock") ? Clock.REAL : Clock.WORK,
                is("follow"),
                Integer.parseInt(value("inherited")),
                Limit.requestedMetrics(limits()));
    }

    TestMode mode() throws IOException {
        return TestMode.valueOf(value("mode"));
    }

    /** The project's folder. */
    Path directory() throws IOException {
        return Path.of(value("directory"));
    }

    /** The names of baseline entries whose test no longer exists. */
    List<String> obsolete() {
        return all("obsolete");
    }

    /** The names of baseline entries to remove; if there are any, no test is to be measured. */
    List<String> removals() {
        return all("remove");
    }

    private List<Limit> limits() throws IOException {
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

    TestBaselines baselines() throws IOException {
        return new TestBaselines(new Baselines(Path.of(value("baseline.folder"))));
    }

    /** The file for the result as JSON, if one is wanted. */
    Optional<Path> json() {
        return Optional.ofNullable(properties.getProperty("json")).map(Path::of);
    }

    private boolean is(String name) {
        return Boolean.parseBoolean(properties.getProperty(name));
    }

    private String value(String name) throws IOException {
        String value = properties.getProperty(name);
        if (value == null) {
            throw new IOException("the request lacks '" + name + "'. This command is only meant for postage-junit");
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
