package dev.postage.report.baseline;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.ServiceRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The default limits of a service that was measured under load. Each regression breaks the limits of only one row. */
final class ServiceDefaults {

    /** Timing decides how often a server parks, wakes a selector or finds a result ready, and which thread writes to a shared connection. */
    private static final Map<MetricType, String> OF_ENDPOINTS = Map.of(
            MetricType.OBJECTS,
            "+" + NoiseThresholds.ENDPOINT_NOISE_PERCENT + "%+2",
            MetricType.TIME,
            "+50%+5",
            MetricType.SOCKET_WRITES,
            "+25%+0.5",
            MetricType.SOCKET_BYTES_WRITTEN,
            "+50%+64");

    /** A worker that takes requests from its own queue makes these calls in the background. */
    private static final Set<String> REMOTE_CALLS = Set.of("sql.statements", "http.calls");

    /** Calls that differ between rounds come from a timer, which makes more of them on a slower machine. */
    private static final String OF_TIMERS = "+" + 100 * NoiseThresholds.SLOWER_MACHINE_FACTOR + "%+0.2";

    private ServiceDefaults() {}

    static List<DefaultLimit> of(ServiceRow row, Cost cost) {
        List<MetricId> metrics = row.isTotal()
                ? MetricId.standardAnd(List.of(LiveMemory.OBJECTS, LiveMemory.BYTES, LiveMemory.DIRECT))
                : cost.metrics();
        return limits(metrics, metric -> growth(row, metric, cost));
    }

    /** A test with {@code @MessageCost} that counts requests has the limits of an endpoint. */
    static List<DefaultLimit> ofTest(List<MetricId> metrics) {
        return limits(metrics, ServiceDefaults::ofEndpoint);
    }

    private static List<DefaultLimit> limits(List<MetricId> metrics, Function<MetricId, Optional<String>> allowed) {
        return DefaultLimit.parseAll(metrics.stream()
                .flatMap(metric -> allowed.apply(metric).map(growth -> metric.label() + "<=" + growth).stream())
                .toList());
    }

    private static Optional<String> growth(ServiceRow row, MetricId metric, Cost cost) {
        Optional<String> usual = metric.type().defaultLimit();
        if (row.isEndpoint()) {
            return ofEndpoint(metric);
        }
        if (row.isTotal()) {
            return usual.filter(growth -> metric.type().isRetained());
        }
        return usual.filter(growth -> REMOTE_CALLS.contains(metric.label()))
                .map(growth -> cost.spread().width(metric) == 0 ? growth : OF_TIMERS);
    }

    private static Optional<String> ofEndpoint(MetricId metric) {
        return metric.type().defaultLimit().map(growth -> OF_ENDPOINTS.getOrDefault(metric.type(), growth));
    }
}
