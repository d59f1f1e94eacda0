package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.RunSet;
import java.util.ArrayList;
import java.util.List;

/**
 * The totals of one measurement of one scenario.
 *
 * @param messages how many messages the steady difference covers, at least 1
 * @param steady the difference of the last two runs, not yet divided by the messages
 * @param cold the whole first run
 * @param run the whole largest run
 * @param metrics the metrics that were measured, the standard ones first; the counts say nothing about any other
 */
public record Figures(long messages, Counts steady, Counts cold, Counts run, List<MetricId> metrics) {
    /** @throws IllegalArgumentException if {@code messages} is less than 1 */
    public Figures {
        if (messages < 1) {
            throw new IllegalArgumentException("the number of messages must be at least 1, but is " + messages);
        }
        metrics = List.copyOf(metrics);
    }

    /** The totals of a set of runs. The steady cost comes from the delivery windows if the runs have them. */
    public static Figures of(RunSet runs) {
        return new Figures(
                runs.messages() * runs.fingerprint().operationsPerDelivery(),
                runs.steady().total(),
                runs.cold().whole().total(),
                runs.upper().whole().total(),
                MetricId.standardAnd(runs.extraMetrics()));
    }

    /** The metrics that both measurements have, in the order of this one. */
    public List<MetricId> metricsSharedWith(Figures other) {
        return metrics.stream().filter(other.metrics::contains).toList();
    }

    /** These metrics and those with the given labels, in the usual order. */
    List<MetricId> metricsAnd(List<String> labels) {
        List<String> extra = new ArrayList<>(labels);
        MetricId.extras(metrics).forEach(metric -> extra.add(metric.label()));
        return MetricId.standardAnd(extra);
    }

    /** The total of a whole run, or else the mean of all steady messages. */
    public Amount amount(Measure measure) {
        return switch (measure.phase()) {
            case STEADY, MAX -> steady(measure.id());
            case COLD -> new Amount(measure.id().of(cold), 1);
            case RUN -> new Amount(measure.id().of(run), 1);
        };
    }

    /** The steady cost per message. */
    public Amount steady(MetricId metric) {
        return new Amount(metric.of(steady), messages);
    }
}
