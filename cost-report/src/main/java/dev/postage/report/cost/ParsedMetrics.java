package dev.postage.report.cost;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Remembers the metrics that have been parsed: the baseline of a large suite names them a million times. Thread-safe. */
final class ParsedMetrics {
    /** Only valid names are kept, so it stays as small as the set of metrics in use. */
    private static final Map<String, MetricId> KNOWN = new ConcurrentHashMap<>();

    private ParsedMetrics() {}

    static Optional<MetricId> get(String text, Function<String, Optional<MetricId>> parser) {
        MetricId known = KNOWN.get(text);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<MetricId> parsed = parser.apply(text);
        parsed.ifPresent(metric -> KNOWN.put(text, metric));
        return parsed;
    }
}
