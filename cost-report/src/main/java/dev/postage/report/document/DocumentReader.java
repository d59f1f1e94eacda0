package dev.postage.report.document;

import dev.postage.report.result.TestSuite;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.JsonNode;

/** Parses a JSON report, and turns every problem into a {@link DocumentException} that names its position. */
final class DocumentReader {
    private DocumentReader() {}

    static ReportDocument read(String text) throws DocumentException {
        JsonNode root = parse(text);
        if (root.path(0).has("jmhVersion")) {
            throw new DocumentException(
                    "/",
                    "this is a result of JMH, which has times but no counts. To count the same benchmarks, run"
                            + " 'postage report -- -jar benchmarks.jar'");
        }
        long schema = bind(root, Head.class).schema();
        if (schema != ReportDocument.SCHEMA && schema != ReportDocument.SCHEMA_WITH_SUITES) {
            throw new DocumentException(
                    "/schema",
                    "schema " + schema + " is not supported, only " + ReportDocument.SCHEMA + " and "
                            + ReportDocument.SCHEMA_WITH_SUITES
                            + ": "
                            + (schema > ReportDocument.SCHEMA
                                    ? "use the version of Postage that wrote the file, or a newer one"
                                    : "write the file again with --json"));
        }
        LegacySentences.convert(root);
        if (!root.has(TestSuite.TESTS)) {
            return bind(root, ReportDocument.class);
        }
        TestSuite suite = bind(root, TestSuite.class);
        return new ReportDocument(
                ReportDocument.SCHEMA,
                suite.exitCode(),
                Map.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(suite),
                List.of());
    }

    /** The property that every schema version has. */
    private record Head(long schema) {}

    private static JsonNode parse(String text) throws DocumentException {
        try {
            JsonNode root = DocumentMapper.JSON.readTree(text);
            if (root.isMissingNode() || root.isNull()) {
                throw new DocumentException("/", "the file is empty. Name a report that was written with --json");
            }
            return root;
        } catch (JacksonException e) {
            TokenStreamLocation location = e.getLocation();
            String where =
                    location == null ? "start" : "line " + location.getLineNr() + ", column " + location.getColumnNr();
            throw new DocumentException(where, "this is not valid JSON. Name a report that was written with --json");
        }
    }

    private static <T> T bind(JsonNode root, Class<T> type) throws DocumentException {
        try {
            return DocumentMapper.JSON.treeToValue(root, type);
        } catch (JacksonException e) {
            throw new MappingError(root, e).exception();
        }
    }
}
