package dev.postage.report.document;

import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Finding;
import dev.postage.report.result.HotMethod;
import dev.postage.report.result.JarChange;
import dev.postage.report.result.Note;
import dev.postage.report.result.OmittedIfEmpty;
import dev.postage.report.result.QueryFinding;
import dev.postage.report.result.ShardResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The {@link Differences} of a result as the JSON has them, where notes are spread over three lists, and each kind of
 * finding has one.
 *
 * @param noteTopics the topic of each note, in the same order; empty in the JSON of earlier releases
 * @param background the notes that ask nothing of the reader
 */
public record StoredDifferences(
        List<JarChange> jars,
        List<String> notes,
        @OmittedIfEmpty List<Note.Topic> noteTopics,
        @OmittedIfEmpty List<ChangedMethod> changedMethods,
        @OmittedIfEmpty List<String> benchmarksOverBudget,
        @OmittedIfEmpty List<String> background,
        @OmittedIfEmpty List<QueryFinding> queries,
        @OmittedIfEmpty List<HotMethod> hotMethods,
        Optional<ShardResult> shard) {

    static StoredDifferences of(Differences differences) {
        List<HotMethod> hot = new ArrayList<>();
        List<QueryFinding> reads = new ArrayList<>();
        List<ChangedMethod> methods = new ArrayList<>();
        for (Finding finding : differences.findings()) {
            switch (finding) {
                case HotMethod method -> hot.add(method);
                case QueryFinding read -> reads.add(read);
                case ChangedMethod method -> methods.add(method);
            }
        }
        return new StoredDifferences(
                differences.jars(),
                differences.notes().stream().map(Note::text).toList(),
                differences.notes().stream().map(Note::topic).toList(),
                methods,
                differences.benchmarksOverBudget(),
                differences.notes().stream()
                        .filter(Note::inBackground)
                        .map(Note::text)
                        .toList(),
                reads,
                hot,
                differences.shard());
    }

    Differences decoded() {
        List<Note> typed = new ArrayList<>();
        for (int i = 0; i < notes.size(); i++) {
            Note.Topic topic = i < noteTopics.size() ? noteTopics.get(i) : LegacySentences.topicOf(notes.get(i));
            typed.add(new Note(topic, notes.get(i), background.contains(notes.get(i))));
        }
        List<Finding> findings = new ArrayList<>(hotMethods);
        for (QueryFinding query : queries) {
            findings.add(LegacySentences.withCallee(query));
        }
        findings.addAll(changedMethods);
        return new Differences(jars, typed, findings, benchmarksOverBudget, shard);
    }
}
