package dev.postage.report.baseline;

import dev.postage.report.baseline.Recorded.CoverageSize;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.RunMetadata;
import dev.postage.report.runs.StoredMetadata;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Converts a scenario's entry that an earlier agent measured to today's model. An entry has no version of its own, so
 * its content shows what it lacks. A file keeps its other entries when one is saved, so converting an entry twice must
 * change nothing.
 */
final class EntryMigration {
    /** Matches the agent versions that have no revision, or one before the third. */
    private static final Pattern EARLIER_AGENT = Pattern.compile("unpackaged|0\\.1\\.0-SNAPSHOT|.*\\+[12]");

    /** Ends the names of the counted methods if the agent was asked to follow their tasks. */
    private static final String FOLLOWING = " and the tasks they hand over";

    /** The digests of the price tables that have only one kind of thread. */
    private static final Set<String> WITHOUT_VIRTUAL_THREADS = Set.of("d9e9d57a", "4d02e03b");

    private static final Set<String> WEAK_ENTRIES =
            Set.of("java.util.WeakHashMap$Entry", "java.lang.ThreadLocal$ThreadLocalMap$Entry");

    /** Agents with the version {@code unpackaged} counted their own 157 to 162 classes among the excluded ones. */
    private static final long MIN_AGENT_CLASSES = 157;

    private final Recorded entry;
    private final Fingerprint stored;

    private EntryMigration(Recorded entry) {
        this.entry = entry;
        this.stored = entry.fingerprint();
    }

    static Recorded of(Recorded entry) {
        EntryMigration migration = new EntryMigration(entry);
        return migration.isNeeded() ? migration.migrated() : entry;
    }

    private boolean isNeeded() {
        return entry.metadata().markers().converted()
                || EARLIER_AGENT.matcher(stored.agentVersion().orElse("")).matches();
    }

    private Recorded migrated() {
        RunMetadata metadata = metadata();
        RecordedScope scope = new RecordedScope(metadata, coverage(), omissions(metadata));
        return new Recorded(entry.figures(), entry.spread(), entry.scaling(), entry.breakdown(), scope, limits());
    }

    private RunMetadata metadata() {
        String inside = stored.inside().orElse("");
        if (!inside.endsWith(FOLLOWING)) {
            return entry.metadata();
        }
        Map<String, String> entries = StoredMetadata.write(entry.metadata());
        entries.putAll(
                Map.of(Fingerprint.INSIDE, inside.replace(FOLLOWING, ""), StoredMetadata.FOLLOWED_TASKS, "true"));
        return StoredMetadata.read(entries);
    }

    private CoverageSize coverage() {
        CoverageSize size = entry.scope().coverage();
        if (!stored.agentVersion().equals(Optional.of("unpackaged")) || size.excluded() < MIN_AGENT_CLASSES) {
            return size;
        }
        return new CoverageSize(size.classes(), size.hidden(), size.excluded() - MIN_AGENT_CLASSES, size.failed());
    }

    /** Default limits have only ever been added, so a stored one that differs from today's is the user's. */
    private List<DefaultLimit> limits() {
        List<DefaultLimit> limits = new ArrayList<>(entry.defaultLimits());
        List<MetricId> limited = limits.stream().map(DefaultLimit::metric).toList();
        for (DefaultLimit limit :
                DefaultProfiles.limits(entry.metadata(), entry.figures().metrics(), entry.spread())) {
            if (!limited.contains(limit.metric())) {
                limits.add(limit);
            }
        }
        return limits;
    }

    private Set<Omission> omissions(RunMetadata metadata) {
        Set<Omission> omissions = EnumSet.noneOf(Omission.class);
        if (stored.inside().isPresent() && !metadata.observations().followedTasks()) {
            omissions.add(Omission.HANDED_OVER_TASKS);
        }
        if (!has(MetricType.BYTES_DIRECT)) {
            omissions.add(Omission.DIRECT_BUFFERS);
        }
        if (WITHOUT_VIRTUAL_THREADS.contains(entry.breakdown().prices())) {
            omissions.add(Omission.VIRTUAL_THREADS);
        }
        if (stored.requestedWorkClock()
                && stored.whyRealClock().isEmpty()
                && metadata.observations().date().isEmpty()) {
            omissions.add(Omission.REAL_DATE);
        }
        if (metadata.serviceRow().isPresent()
                && stored.entries().getOrDefault("service.rows", "1").equals("1")) {
            omissions.add(Omission.HANDLERS);
        }
        // every agent that counts the rows of queries also handles the next two
        if (!has(MetricType.SQL_ROWS) && stored.countsRequests()) {
            omissions.add(Omission.AWAITED_ANSWERS);
        }
        if (!has(MetricType.SQL_ROWS) && retainsWeakEntries()) {
            omissions.add(Omission.STALE_ENTRIES);
        }
        return omissions;
    }

    private boolean has(MetricType type) {
        return entry.figures().metrics().stream().anyMatch(metric -> metric.type() == type);
    }

    private boolean retainsWeakEntries() {
        return Items.of(entry.figures().steady(), MetricType.RETAINED_OBJECTS.key()).keySet().stream()
                .anyMatch(WEAK_ENTRIES::contains);
    }
}
