package dev.postage.report.document;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.postage.report.files.SecretMask;
import dev.postage.report.runs.Redaction;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The complete result of a command: what every renderer shows, and what is saved as JSON. Immutable.
 *
 * @param schema the version of the JSON schema
 * @param exitCode of the command that measured it, 0 to 5
 * @param fingerprint the conditions that all scenarios share, by name
 * @param scenarios in the order in which they are shown
 * @param surcharges the overhead of each layer, such as a framework over its client library
 * @param upgrade the libraries that differ from the baseline's, if the report compares two sets of libraries
 * @param suites the tests and listeners that were counted in JVMs that the user started
 * @param timings the times of the scenarios in JVMs without instrumentation, if the user asked for that
 */
public record ReportDocument(
        int schema,
        @AtLeast(0) int exitCode,
        Map<String, String> fingerprint,
        List<Entry> scenarios,
        List<Surplus> surcharges,
        Optional<Upgrade> upgrade,
        @JsonProperty("testSuites") @OmittedIfEmpty List<TestSuite> suites,
        @OmittedIfEmpty List<Timing> timings) {
    /** The usual schema version. A document gets a later one only if a reader of this one would misread it. */
    public static final int SCHEMA = 1;

    /** The version of a merged report with suites. Readers of version 1 would ignore the suites and their verdicts. */
    static final int SCHEMA_WITH_SUITES = 2;

    private static final int HIGHEST_EXIT_CODE = 5;

    public ReportDocument {
        exitCode = Math.min(exitCode, HIGHEST_EXIT_CODE);
        fingerprint = Redaction.entries(fingerprint);
    }

    /** A scenario. In JSON, the verdict {@code failed} marks a {@link Failure}; any other marks a {@link Measured}. */
    @JsonTypeInfo(
            use = JsonTypeInfo.Id.NAME,
            include = JsonTypeInfo.As.EXISTING_PROPERTY,
            property = "verdict",
            visible = true,
            defaultImpl = Measured.class)
    @JsonSubTypes(@JsonSubTypes.Type(name = Failure.VERDICT, value = Failure.class))
    public sealed interface Entry permits Measured, Failure {
        /** The scenario's name. */
        String name();
    }

    /**
     * A scenario that could not be measured.
     *
     * @param name of the scenario
     * @param failure the reason, in one sentence
     */
    @JsonPropertyOrder({"name", "verdict"})
    public record Failure(String name, String failure) implements Entry {
        private static final String VERDICT = "failed";

        public Failure {
            // earlier releases stored a program's output unchanged, and only URLs and tokens can be recognised in it
            failure = SecretMask.URLS.apply(failure);
        }

        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        String verdict() {
            return VERDICT;
        }
    }

    /**
     * The overhead of one scenario over another that does the same work with fewer layers.
     *
     * @param upper the name of the scenario with more layers
     * @param lower the name of the scenario with fewer layers
     * @param more per message; single metrics may be negative
     */
    public record Surplus(
            String upper, String lower, @JsonUnwrapped Amounts more) {}

    /** The document for judged scenarios. */
    public static ReportDocument of(Report report) {
        return DocumentBuilder.document(report);
    }

    /**
     * The document for a judged suite of tests.
     *
     * @param saving whether the suite is being saved as a baseline, which affects its exit code
     */
    public static ReportDocument of(JudgedSuite suite, boolean saving) {
        return of(TestSuite.of(suite, saving, Optional.empty()));
    }

    /** A report on this suite alone. */
    public static ReportDocument of(TestSuite suite) {
        return new ReportDocument(
                SCHEMA, suite.exitCode(), Map.of(), List.of(), List.of(), Optional.empty(), List.of(suite), List.of());
    }

    /** A copy in which the baseline of each scenario has this name. */
    public ReportDocument against(String baseline) {
        return map(measured -> measured.against(baseline));
    }

    ReportDocument map(UnaryOperator<Measured> change) {
        List<Entry> entries = scenarios.stream()
                .map(entry -> entry instanceof Measured measured ? change.apply(measured) : entry)
                .toList();
        return new ReportDocument(schema, exitCode, fingerprint, entries, surcharges, upgrade, suites, timings);
    }

    /** A copy that describes this upgrade. */
    public ReportDocument of(Upgrade other) {
        return new ReportDocument(
                schema, exitCode, fingerprint, scenarios, surcharges, Optional.of(other), suites, timings);
    }

    ReportDocument with(int otherExitCode, List<TestSuite> others) {
        return new ReportDocument(schema, otherExitCode, fingerprint, scenarios, surcharges, upgrade, others, timings);
    }

    /** A copy with these timings. */
    public ReportDocument withTimings(List<Timing> others) {
        return new ReportDocument(
                schema, exitCode, fingerprint, scenarios, surcharges, upgrade, suites, List.copyOf(others));
    }

    /**
     * Merges reports. The exit code is the one that a single measurement of everything would have had.
     *
     * @param reports in their order, by the label that tells scenarios of the same name apart; at least one
     */
    public static ReportDocument merged(Map<String, ReportDocument> reports) {
        return new DocumentMerger(reports).merged();
    }

    /**
     * Reads the text that {@link #json} writes.
     *
     * @throws DocumentException if the text is not JSON, not a report, or a report of an unknown schema version
     */
    public static ReportDocument read(String text) throws DocumentException {
        return DocumentReader.read(text);
    }

    /** The document as {@code dev/postage/report/postage-report-1.schema.json} describes it; ends with a line feed. */
    public String json() {
        return DocumentMapper.write(this);
    }

    /** What the exit code stands for. */
    public ExitCode outcome() {
        return outcome(exitCode);
    }

    static ExitCode outcome(int exitCode) {
        return Stream.of(ExitCode.values())
                .filter(code -> code.code() == exitCode)
                .findFirst()
                .orElse(ExitCode.FAILED);
    }

    /** Whether the report has suites of tests and no scenario. */
    public boolean hasOnlySuites() {
        return scenarios.isEmpty() && !suites.isEmpty();
    }

    /** An entry of a scenario's fingerprint. */
    public Optional<String> condition(Measured measured, String name) {
        return Optional.ofNullable(measured.fingerprint().getOrDefault(name, fingerprint.get(name)));
    }

    /** The scenarios that were measured, in order. */
    public List<Measured> measured() {
        return scenarios.stream()
                .filter(Measured.class::isInstance)
                .map(Measured.class::cast)
                .toList();
    }

    /** The scenarios that could not be measured, in order. */
    public List<Failure> failed() {
        return scenarios.stream()
                .filter(Failure.class::isInstance)
                .map(Failure.class::cast)
                .toList();
    }

    /** The measured scenario of this name. */
    public Optional<Measured> measured(String name) {
        return scenarios.stream()
                .filter(entry -> entry.name().equals(name))
                .filter(Measured.class::isInstance)
                .map(Measured.class::cast)
                .findFirst();
    }
}
