package dev.postage.report.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Note;
import dev.postage.report.runs.Coverage;
import dev.postage.report.verdict.ComplexityLimits;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Verdict.Obstacle;
import dev.postage.report.verdict.Waiver;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

final class LegacySentencesTest {
    private static final LimitCheck BROKEN = new LimitCheck(
            Limit.defaultsFor(List.of(Metric.INSTRUCTIONS)).getFirst(),
            new Amount(2, 1),
            Optional.of(new Amount(1, 1)),
            Optional.empty(),
            LimitCheck.Outcome.BROKEN);

    @ParameterizedTest
    @EnumSource
    void eachWaiverIsReadWithOrWithoutItsReason(Waiver reason) {
        LimitCheck check = reason.applyTo(BROKEN, "calls:a.B#c");
        ObjectNode json = tree(check);

        assertThat(json.get("waiver").asString())
                .isEqualTo(check.waiver().orElseThrow().sentence());
        assertThat(read(json, LimitCheck.class)).isEqualTo(check);
        assertThat(read(json.without("waiverReason"), LimitCheck.class)).isEqualTo(check);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            No source file or resource of the main code has changed.                               | SAME_MAIN_CODE
            Failsafe's tests did not run. To count them too, end the command with: -- verify       | TESTS_NOT_RUN
            Postage builds a copy without build output and the files that Git ignores.             | BUILD_DIFFERENCES
            """)
    void anOldNoteGetsItsTopicFromItsWords(String text, Note.Topic topic) {
        List<Note> notes = List.of(new Note(topic, text, true));
        ObjectNode json =
                tree(StoredDifferences.of(new Differences(List.of(), notes, List.of(), List.of(), Optional.empty())));

        assertThat(read(json.without("noteTopics"), StoredDifferences.class)
                        .decoded()
                        .notes())
                .isEqualTo(notes);
    }

    @ParameterizedTest
    @CsvSource({"prints to System.out, true", "calls Gson.toJson, false"})
    void anOldLineThatPrintsIsKnownByItsDescription(String description, boolean prints) {
        ObjectNode line = tree(new ChangedMethod.Line(7, true, description, false, 1, 20, 0));
        ObjectNode root = line.objectNode();
        root.putArray("changedMethods").addObject().putArray("lines").add(line);

        LegacySentences.convert(root);

        assertThat(read(line, ChangedMethod.Line.class).prints()).isEqualTo(prints);
    }

    @Test
    void aCheckWithoutAWaiverHasNeitherProperty() {
        assertThat(tree(BROKEN).propertyNames()).doesNotContain("waiver", "waiverReason");
        assertThat(read(tree(BROKEN), LimitCheck.class)).isEqualTo(BROKEN);
    }

    @Test
    void theStoredReasonDecidesWhateverTheSentenceSays() {
        ObjectNode json = tree(Waiver.SAME_CODE.applyTo(BROKEN)).put("waiver", "the test itself has changed");

        assertThat(json.get("waiverReason").asString()).isEqualTo("same-code");
        assertThat(read(json, LimitCheck.class).isWaivedBy(Waiver.SAME_CODE)).isTrue();
    }

    @Test
    void aReasonThatNoRuleGivesKeepsItsSentence() {
        String sentence = "the changed code that it ran allocates nothing and calls nothing";

        assertThat(read(tree(BROKEN).put("waiver", sentence), LimitCheck.class).waiver())
                .hasValue(new Waiver.Granted(Waiver.RETIRED, sentence));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void missingSizesAreReadWithOrWithoutTheirProperty(boolean lacksSizes) {
        String reason = lacksSizes ? ComplexityLimits.NEEDS_SIZES : "No driver was loaded.";
        Obstacle obstacle = new Obstacle.UnmeasuredMetric("sql.rows", false, Optional.of(reason), lacksSizes);

        assertThat(read(tree(obstacle), Obstacle.class)).isEqualTo(obstacle);
        assertThat(read(tree(obstacle).without("lacksSizes"), Obstacle.class)).isEqualTo(obstacle);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            excluded by option shop.*                                         | BY_OPTION
            too large (only its callers are affected)                         | TRACED
            outside the main code, too large (only its callers are affected)  | FOREIGN_INITIALISER
            too large                                                         |
            """)
    void uncountedCodeIsReadWithOrWithoutItsKind(String reason, Coverage.Kind kind) {
        Coverage.Uncounted code = new Coverage.Uncounted("a.B", reason, Optional.ofNullable(kind));

        assertThat(read(tree(code), Coverage.Uncounted.class)).isEqualTo(code);
        assertThat(read(tree(code).without("kind"), Coverage.Uncounted.class)).isEqualTo(code);
    }

    @ParameterizedTest
    @EnumSource
    void aNoteHasItsStoredTopicOrNone(Note.Topic topic) {
        List<Note> notes = List.of(Note.warning("First."), new Note(topic, "Any words.", true));
        ObjectNode json =
                tree(StoredDifferences.of(new Differences(List.of(), notes, List.of(), List.of(), Optional.empty())));

        assertThat(read(json, StoredDifferences.class).decoded().notes()).isEqualTo(notes);
        assertThat(read(json.without("noteTopics"), StoredDifferences.class)
                        .decoded()
                        .notes())
                .containsExactly(Note.warning("First."), Note.background("Any words."));
    }

    private static ObjectNode tree(Object value) {
        return (ObjectNode) DocumentMapper.JSON.readTree(DocumentMapper.JSON.writeValueAsString(value));
    }

    private static <T> T read(ObjectNode json, Class<T> type) {
        LegacySentences.convert(json);
        return DocumentMapper.JSON.treeToValue(json, type);
    }
}
