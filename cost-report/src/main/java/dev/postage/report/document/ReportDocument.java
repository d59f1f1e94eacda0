package dev.postage.report.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A report: what every renderer shows, and what is kept as JSON.
 *
 * @param schema number of the schema that the JSON follows
 * @param exitCode of the command that measured it, 0 to 5
 * @param fingerprint what the numbers of all scenarios depend on, by name
 * @param scenarios in the order in which they are shown
 * @param surcharges what richer loops cost more than barer ones
 * @param upgrade which libraries differ from the baseline's, where that is what was asked
 */
public record ReportDocument(
        int schema,
        @AtLeast(0) int exitCode,
        Map<String, String> fingerprint,
        List<Entry> scenarios,
        List<Surplus> surcharges,
        @JsonInclude(Include.NON_ABSENT) Optional<Upgrade> upgrade) {
    /** Raised when a reader of the old schema could misread the new one. */
    public static final int SCHEMA = 1;

    private static final int HIGHEST_EXIT_CODE = 5;

    public ReportDocument {
        exitCode = Math.min(exitCode, HIGHEST_EXIT_CODE);
    }

    /** A report that compares no libraries. */
    public ReportDocument(
            int schema,
            int exitCode,
            Map<String, String> fingerprint,
            List<Entry> scenarios,
            List<Surplus> surcharges) {
        this(schema, exitCode, fingerprint, scenarios, surcharges, Optional.empty());
    }

    /** One scenario, measured or not: every verdict but one is that of a measured one. */
    @JsonTypeInfo(
            use = JsonTypeInfo.Id.NAME,
            include = JsonTypeInfo.As.EXISTING_PROPERTY,
            property = "verdict",
            visible = true,
            defaultImpl = Measured.class)
    @JsonSubTypes(@JsonSubTypes.Type(name = Failure.VERDICT, value = Failure.class))
    public sealed interface Entry permits Measured, Failure {
        /** Its name. */
        String name();
    }

    /**
     * A scenario that could not be measured.
     *
     * @param name of the scenario
     * @param failure one sentence
     */
    @JsonPropertyOrder({"name", "verdict"})
    public record Failure(String name, String failure) implements Entry {
        private static final String VERDICT = "failed";

        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        String verdict() {
            return VERDICT;
        }
    }

    /**
     * What one scenario costs more than another.
     *
     * @param upper name of the richer one
     * @param lower name of the barer one
     * @param more per message; single metrics may be negative
     */
    public record Surplus(
            String upper, String lower, @JsonUnwrapped Amounts more) {}

    /** What was measured and judged. */
    public static ReportDocument of(Report report) {
        return DocumentBuilder.document(report);
    }

    /** The same with another name for the baseline. */
    public ReportDocument against(String baseline) {
        return new ReportDocument(
                schema,
                exitCode,
                fingerprint,
                scenarios.stream()
                        .map(entry -> entry instanceof Measured measured ? measured.against(baseline) : entry)
                        .toList(),
                surcharges,
                upgrade);
    }

    /** The same of an upgrade. */
    public ReportDocument of(Upgrade other) {
        return new ReportDocument(schema, exitCode, fingerprint, scenarios, surcharges, Optional.of(other));
    }

    /**
     * One report of several, whose exit code is that of a measurement of all.
     *
     * @param reports in their order, by what tells apart scenarios of one name; at least one
     */
    public static ReportDocument merged(Map<String, ReportDocument> reports) {
        return new DocumentMerger(reports).merged();
    }

    /**
     * Reads the text that {@link #json} writes.
     *
     * @throws DocumentException if it is no JSON, no report, or one of another schema
     */
    public static ReportDocument read(String text) throws DocumentException {
        return DocumentReader.read(text);
    }

    /** The document as {@code dev/postage/report/postage-report-1.schema.json} describes it; ends with a line feed. */
    public String json() {
        return DocumentMapper.written(this);
    }

    /** What the exit code stands for. */
    public ExitCode outcome() {
        return Stream.of(ExitCode.values())
                .filter(code -> code.code() == exitCode)
                .findFirst()
                .orElse(ExitCode.FAILED);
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
