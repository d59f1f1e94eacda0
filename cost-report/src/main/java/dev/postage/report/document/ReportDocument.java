package dev.postage.report.document;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.postage.report.result.AtLeast;
import dev.postage.report.result.Draft;
import dev.postage.report.result.OmittedIfEmpty;
import dev.postage.report.result.Result;
import dev.postage.report.result.Result.Entry;
import dev.postage.report.result.Result.Surplus;
import dev.postage.report.result.Rows;
import dev.postage.report.result.TestSuite;
import dev.postage.report.result.Timing;
import dev.postage.report.runs.Redaction;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A {@link Result} as JSON has it. The mapping is lossless, so a saved result renders exactly like a fresh one.
 * The components from {@code fingerprint} on are those of {@link Rows}, and the differences of a comparison.
 *
 * @param schema the version of the JSON schema
 * @param exitCode of the command that measured it, 0 to 5
 */
public record ReportDocument(
        int schema,
        @AtLeast(0) int exitCode,
        Map<String, String> fingerprint,
        List<Entry> scenarios,
        List<Surplus> surcharges,
        Optional<StoredDifferences> upgrade,
        @JsonProperty("testSuites") @OmittedIfEmpty List<TestSuite> suites,
        @OmittedIfEmpty List<Timing> timings) {
    /** The usual schema version. A document gets a later one only if a reader of this one would misread it. */
    public static final int SCHEMA = 1;

    /** The version of a merged result with suites. Readers of version 1 would ignore the suites and their verdicts. */
    static final int SCHEMA_WITH_SUITES = 2;

    public ReportDocument {
        // an earlier release may have stored secrets in it
        fingerprint = Redaction.entries(fingerprint);
    }

    /** The document for judged scenarios. */
    public static ReportDocument of(Report report) {
        return of(Draft.of(report).finish());
    }

    public static ReportDocument of(Result result) {
        Rows rows = result.rows();
        boolean merged = rows.suites().stream().anyMatch(suite -> suite.label().isPresent());
        return new ReportDocument(
                merged ? SCHEMA_WITH_SUITES : SCHEMA,
                result.exitCode(),
                rows.fingerprint(),
                rows.scenarios(),
                rows.surcharges(),
                result.differences().map(StoredDifferences::of),
                rows.suites(),
                rows.timings());
    }

    /**
     * Reads the text that {@link #json} writes, in any version.
     *
     * @throws DocumentException if the text is not JSON, not a report, or a report of an unknown schema version
     */
    public static ReportDocument read(String text) throws DocumentException {
        return DocumentReader.read(text);
    }

    /** The text as {@code dev/postage/report/postage-report-1.schema.json} describes it; ends with a line feed. */
    public String json() {
        return DocumentMapper.write(this);
    }

    /** The result with the outcome that was saved, whatever today's rules would decide. */
    public Result result() {
        Rows rows = new Rows(fingerprint, scenarios, surcharges, suites, timings);
        return new Result(ExitCode.of(exitCode), rows, upgrade.map(StoredDifferences::decoded));
    }
}
