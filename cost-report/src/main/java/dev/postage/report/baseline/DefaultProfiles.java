package dev.postage.report.baseline;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Spread;
import dev.postage.report.runs.RunMetadata;
import dev.postage.report.runs.ServiceRow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the {@link LimitProfile} for a scenario. In a service, each regression breaks the limits of only one row. */
final class DefaultProfiles {
    private DefaultProfiles() {}

    static List<DefaultLimit> limits(RunMetadata metadata, List<MetricId> metrics, Spread spread) {
        Optional<ServiceRow> row = metadata.serviceRow();
        if (row.isEmpty()) {
            return DefaultLimit.of(
                    metadata.fingerprint().countsRequests() ? LimitProfile.ENDPOINT : LimitProfile.PROGRAM, metrics);
        }
        if (row.get().isEndpoint()) {
            return DefaultLimit.of(LimitProfile.ENDPOINT, metrics);
        }
        if (!row.get().isTotal()) {
            return DefaultLimit.of(metric -> unlessTimed(LimitProfile.SERVICE_BACKGROUND, metric, spread), metrics);
        }
        List<MetricId> retained =
                MetricId.standardAnd(List.of(LiveMemory.OBJECTS, LiveMemory.BYTES, LiveMemory.DIRECT));
        if (metadata.observations().consumers().isEmpty()) {
            return DefaultLimit.of(LimitProfile.SERVICE_TOTAL, retained);
        }
        return DefaultLimit.of(
                metric -> unlessTimed(LimitProfile.SERVICE_WHOLE, metric, spread),
                Stream.concat(metrics.stream(), retained.stream()).distinct().toList());
    }

    private static LimitProfile unlessTimed(LimitProfile profile, MetricId metric, Spread spread) {
        boolean timed = spread.width(metric) > 0
                && LimitProfile.SERVICE_TIMERS.ownGrowth(metric.type()).isPresent();
        return timed ? LimitProfile.SERVICE_TIMERS : profile;
    }
}
