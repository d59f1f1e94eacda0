package dev.postage.report.baseline;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.ServiceRow;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the {@link LimitProfile} for each row of a service. Each regression breaks the limits of only one row. */
final class ServiceDefaults {
    private ServiceDefaults() {}

    static List<DefaultLimit> of(ServiceRow row, Cost cost) {
        if (row.isEndpoint()) {
            return DefaultLimit.of(LimitProfile.ENDPOINT, cost.metrics());
        }
        if (!row.isTotal()) {
            return DefaultLimit.of(
                    metric -> unlessTimed(LimitProfile.SERVICE_BACKGROUND, metric, cost), cost.metrics());
        }
        List<MetricId> retained =
                MetricId.standardAnd(List.of(LiveMemory.OBJECTS, LiveMemory.BYTES, LiveMemory.DIRECT));
        if (!cost.runs().fingerprint().entries().containsKey(ServiceRow.CONSUMERS_ENTRY)) {
            return DefaultLimit.of(LimitProfile.SERVICE_TOTAL, retained);
        }
        return DefaultLimit.of(
                metric -> unlessTimed(LimitProfile.SERVICE_WHOLE, metric, cost),
                Stream.concat(cost.metrics().stream(), retained.stream())
                        .distinct()
                        .toList());
    }

    private static LimitProfile unlessTimed(LimitProfile profile, MetricId metric, Cost cost) {
        boolean timed = cost.spread().width(metric) > 0
                && LimitProfile.SERVICE_TIMERS.ownGrowth(metric.type()).isPresent();
        return timed ? LimitProfile.SERVICE_TIMERS : profile;
    }
}
