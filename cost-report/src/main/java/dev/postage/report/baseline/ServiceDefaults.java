package dev.postage.report.baseline;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.ServiceRow;
import java.util.List;

/** Chooses the {@link LimitProfile} for each row of a service. Each regression breaks the limits of only one row. */
final class ServiceDefaults {
    private ServiceDefaults() {}

    static List<DefaultLimit> of(ServiceRow row, Cost cost) {
        if (row.isEndpoint()) {
            return DefaultLimit.of(LimitProfile.ENDPOINT, cost.metrics());
        }
        if (row.isTotal()) {
            return DefaultLimit.of(
                    LimitProfile.SERVICE_TOTAL,
                    MetricId.standardAnd(List.of(LiveMemory.OBJECTS, LiveMemory.BYTES, LiveMemory.DIRECT)));
        }
        return DefaultLimit.of(
                metric -> cost.spread().width(metric) == 0
                        ? LimitProfile.SERVICE_BACKGROUND
                        : LimitProfile.SERVICE_TIMERS,
                cost.metrics());
    }
}
