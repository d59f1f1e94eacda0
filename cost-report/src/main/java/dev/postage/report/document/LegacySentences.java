package dev.postage.report.document;

import dev.postage.report.result.Note;
import dev.postage.report.result.QueryFinding;
import dev.postage.report.runs.Coverage;
import dev.postage.report.verdict.Waiver;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Recovers the facts that the JSON of earlier releases only has as sentences. Today's JSON has a property for each. */
final class LegacySentences {
    private static final Pattern CALL = Pattern.compile("(?s)calls (.*?)(, which runs .*)?");

    private LegacySentences() {}

    /** Adds the properties that such a file lacks. */
    static void convert(JsonNode root) {
        for (JsonNode parent : root.findParents("waiver")) {
            if (parent instanceof ObjectNode check && check.has("outcome") && !check.has("waiverReason")) {
                check.set(
                        "waiverReason",
                        DocumentMapper.JSON.valueToTree(
                                reasonOf(check.path("waiver").asString(""))));
            }
        }
        for (JsonNode method : root.findValues("changedMethods")) {
            for (JsonNode parent : method.findParents("changed")) {
                if (parent instanceof ObjectNode line
                        && line.has("runs")
                        && line.path("description").asString("").startsWith("prints to System.")) {
                    line.put("prints", true);
                }
            }
        }
        for (JsonNode parent : root.findParents("reason")) {
            String reason = parent.path("reason").asString("");
            if (parent instanceof ObjectNode obstacle && obstacle.has("inBaseline") && !obstacle.has("lacksSizes")) {
                obstacle.put("lacksSizes", reason.startsWith("A limit on complexity needs the cost"));
            } else if (parent instanceof ObjectNode code && code.has("class") && !code.has("kind")) {
                kindOf(reason).ifPresent(kind -> code.set("kind", DocumentMapper.JSON.valueToTree(kind)));
            }
        }
    }

    private static Optional<Coverage.Kind> kindOf(String reason) {
        return reason.startsWith("outside the main code, ")
                ? Optional.of(Coverage.Kind.FOREIGN_INITIALISER)
                : new Coverage.Uncounted("", reason).kind();
    }

    /** A sentence that has been reworded since is still shown, but decides nothing. */
    private static Waiver reasonOf(String sentence) {
        for (Waiver reason : Waiver.values()) {
            if (sentence.matches(Pattern.quote(reason.template()).replace(Waiver.DETAIL, "\\E(?s:.*)\\Q"))) {
                return reason;
            }
        }
        return Waiver.RETIRED;
    }

    /** The topic of a note that has only its text. */
    static Note.Topic topicOf(String text) {
        if (text.equals("No source file or resource of the main code has changed.")) {
            return Note.Topic.SAME_MAIN_CODE;
        }
        if (text.contains(" did not run. To count them too")) {
            return Note.Topic.TESTS_NOT_RUN;
        }
        return text.startsWith("Postage builds a copy without") ? Note.Topic.BUILD_DIFFERENCES : Note.Topic.OTHER;
    }

    /** The callee was only named in the description of its line. */
    static QueryFinding withCallee(QueryFinding query) {
        Matcher call = CALL.matcher(query.waste().payer().description());
        if (query.callee().isPresent() || !call.matches()) {
            return query;
        }
        Optional<String> callee = Optional.of(call.group(1));
        return new QueryFinding(query.waste(), callee, query.cause(), query.fails(), query.acceptance());
    }
}
