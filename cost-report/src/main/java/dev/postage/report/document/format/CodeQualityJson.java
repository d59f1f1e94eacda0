package dev.postage.report.document.format;

import dev.postage.report.document.section.comparison.Annotation;
import dev.postage.report.document.section.comparison.Annotation.Place;
import dev.postage.report.files.Sha256;
import dev.postage.report.result.Result;
import dev.postage.report.runs.SourceNames;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Renders the lines that broke a limit or earned a notice as a code quality report, which GitLab shows in a merge request. */
public final class CodeQualityJson {
    private CodeQualityJson() {}

    /** One issue for each line; an empty array if there are none. Ends with a line feed. */
    public static String render(Result report, SourceLookup sources) {
        ArrayNode issues = JsonNodeFactory.instance.arrayNode();
        Map<String, Integer> occurrences = new HashMap<>();
        for (Annotation annotation : LineAnnotations.of(report)) {
            String identity = identity(annotation);
            ObjectNode issue = issues.addObject()
                    .put("description", String.join("; ", annotation.sentences()))
                    .put("check_name", "postage")
                    .put("fingerprint", digest(identity + " " + occurrences.merge(identity, 1, Integer::sum)))
                    .put("severity", annotation.level().severity());
            issue.putObject("location")
                    .put("path", path(annotation.place(), sources))
                    .putObject("lines")
                    .put("begin", annotation.place().line());
        }
        return issues.toPrettyString() + "\n";
    }

    /**
     * Identifies an issue. GitLab uses this to distinguish new issues from known ones, so it has neither a line number
     * nor a cost.
     */
    private static String identity(Annotation annotation) {
        Place place = annotation.place();
        return SourceNames.stable(place.className() + "#" + place.method() + " " + annotation.action());
    }

    /** GitLab drops an issue without a path, so a file that is not in the repository gets the folders of its package. */
    private static String path(Place place, SourceLookup sources) {
        String folders = place.className().substring(0, place.className().lastIndexOf('.') + 1);
        return sources.find(place.className(), place.file()).orElse(folders.replace('.', '/') + place.file());
    }

    private static String digest(String text) {
        return HexFormat.of().formatHex(Sha256.create().digest(text.getBytes(StandardCharsets.UTF_8)));
    }
}
