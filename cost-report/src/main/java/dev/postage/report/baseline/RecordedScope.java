package dev.postage.report.baseline;

import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.RunMetadata;
import dev.postage.report.runs.StoredMetadata;
import java.util.Map;
import java.util.Set;

/**
 * What the numbers of a baseline's entry cover, and what they depend on.
 *
 * @param coverage how many classes were not counted
 * @param omissions what a new measurement includes and this one does not; empty for a new measurement
 */
public record RecordedScope(RunMetadata metadata, Recorded.CoverageSize coverage, Set<Omission> omissions) {

    public RecordedScope {
        omissions = Set.copyOf(omissions);
    }

    /** For a row of a suite, whose only metadata is its conditions. */
    public RecordedScope(Fingerprint conditions, Recorded.CoverageSize coverage, Set<Omission> omissions) {
        this(StoredMetadata.read(Map.of()).with(conditions), coverage, omissions);
    }

    RecordedScope with(RunMetadata other) {
        return new RecordedScope(other, coverage, omissions);
    }
}
