package dev.postage.report.runs;

import dev.postage.agent.counts.ReadPath;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.agent.counts.UncountedCode;
import dev.postage.report.runs.Observations.DateRead;
import dev.postage.report.runs.RunMetadata.Markers;
import dev.postage.report.runs.RunMetadata.Warnings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts {@link RunMetadata} to and from the one map of texts that counts files, baselines and JSON have for it.
 * Every entry that is not named here belongs to the {@link Fingerprint}.
 */
public final class StoredMetadata {
    public static final String DATE = "program.date";
    public static final String RANDOM = "program.random";
    public static final String STORED = "program.stored";
    public static final String SOCKET_OPTIONS = "program.socketOptions";
    public static final String FOLLOWED_TASKS = "program.followedTasks";
    public static final String CONSUMERS = "program.consumers";
    public static final String WORKLOAD = "program.inputs";
    public static final String PENDING_TASKS = "program.pendingTasks";
    public static final String LIBRARY_WARNINGS = "program.libraryWarnings";
    public static final String SERVICE = "service";
    public static final String ROW = "service.row";
    public static final String SAVED_BY = "program.savedBy";
    public static final String EXPECT = "program.expect";
    public static final String GATE = "program.gate";
    public static final String TEST_SHARED = "program.testShared";

    /** Counts that a counts file has in the same map. Each has a reader of its own. */
    private static final List<String> COUNTS =
            List.of(ReadPath.ENTRY, RepeatedCall.ENTRY, UncountedCode.PASSES, UncountedCode.IN_BACKGROUND);

    private final TreeMap<String, String> entries;

    private StoredMetadata(Map<String, String> entries) {
        this.entries = new TreeMap<>(entries);
    }

    /** Never fails: a malformed number counts as absent. */
    public static RunMetadata read(Map<String, String> entries) {
        StoredMetadata stored = new StoredMetadata(entries);
        COUNTS.forEach(stored.entries::remove);
        Observations observations = new Observations(
                stored.take(DATE).map(StoredMetadata::date),
                stored.takeList(RANDOM, " ").orElse(List.of()),
                stored.take(STORED),
                stored.takeList(SOCKET_OPTIONS, "; ").orElse(List.of()),
                stored.take(FOLLOWED_TASKS).isPresent(),
                stored.takeList(CONSUMERS, " "),
                stored.take(WORKLOAD).map(Workload::parse).orElse(Workload.UNKNOWN));
        long pending = stored.takeNumbers(PENDING_TASKS, 1).map(List::getFirst).orElse(0L);
        Warnings warnings = new Warnings(pending, stored.take(LIBRARY_WARNINGS));
        Optional<ServiceRow> row = stored.take(SERVICE)
                .map(service -> new ServiceRow(service, stored.take(ROW).orElse(ServiceRow.TOTAL)));
        Markers markers = new Markers(
                stored.take(SAVED_BY).isPresent(),
                stored.take(EXPECT).isPresent(),
                stored.take(GATE).isPresent(),
                stored.takeNumbers(TEST_SHARED, 3).map(each -> new Counts(each.get(0), each.get(1), each.get(2))));
        return new RunMetadata(new Fingerprint(stored.entries), observations, warnings, row, markers);
    }

    private Optional<String> take(String name) {
        return Optional.ofNullable(entries.remove(name));
    }

    private Optional<List<String>> takeList(String name, String separator) {
        return take(name).map(text -> text.isEmpty() ? List.of() : List.of(text.split(separator, -1)));
    }

    private Optional<List<Long>> takeNumbers(String name, int count) {
        return takeList(name, " ")
                .filter(words -> words.size() == count && words.stream().allMatch(word -> word.matches("\\d{1,18}")))
                .map(words -> words.stream().map(Long::valueOf).toList());
    }

    private static DateRead date(String text) {
        return switch (text) {
            case "unread" -> new DateRead.Unread();
            case "fixed" -> new DateRead.Fixed();
            case "real" -> new DateRead.Real(Optional.empty());
            default -> new DateRead.Real(Optional.of(text.replaceFirst("^real, ", "")));
        };
    }

    /** A new, modifiable map. */
    public static SortedMap<String, String> write(RunMetadata metadata) {
        StoredMetadata stored = new StoredMetadata(metadata.fingerprint().entries());
        SortedMap<String, String> entries = stored.entries;
        Observations seen = metadata.observations();
        seen.date().ifPresent(date -> entries.put(DATE, text(date)));
        stored.putIf(!seen.randomClasses().isEmpty(), RANDOM, String.join(" ", seen.randomClasses()));
        seen.storedMetric().ifPresent(label -> entries.put(STORED, label));
        stored.putIf(!seen.socketOptions().isEmpty(), SOCKET_OPTIONS, String.join("; ", seen.socketOptions()));
        stored.putIf(seen.followedTasks(), FOLLOWED_TASKS, "true");
        seen.consumers().ifPresent(methods -> entries.put(CONSUMERS, String.join(" ", methods)));
        stored.putIf(
                !seen.workload().digests().isEmpty(), WORKLOAD, seen.workload().text());
        Warnings warnings = metadata.warnings();
        stored.putIf(warnings.pendingTasks() > 0, PENDING_TASKS, Long.toString(warnings.pendingTasks()));
        warnings.libraries().ifPresent(sentences -> entries.put(LIBRARY_WARNINGS, sentences));
        metadata.serviceRow().ifPresent(row -> entries.putAll(Map.of(SERVICE, row.service(), ROW, row.name())));
        Markers markers = metadata.markers();
        stored.putIf(markers.converted(), SAVED_BY, "an earlier release");
        stored.putIf(markers.declaredToVary(), EXPECT, "varies");
        stored.putIf(markers.strict(), GATE, "strict");
        markers.sharedTotals()
                .ifPresent(
                        all -> entries.put(TEST_SHARED, all.instructions() + " " + all.blocks() + " " + all.bytes()));
        return entries;
    }

    private void putIf(boolean present, String name, String value) {
        if (present) {
            entries.put(name, value);
        }
    }

    private static String text(DateRead date) {
        return switch (date) {
            case DateRead.Unread _ -> "unread";
            case DateRead.Fixed _ -> "fixed";
            case DateRead.Real(Optional<String> reason) ->
                reason.map("real, "::concat).orElse("real");
        };
    }
}
