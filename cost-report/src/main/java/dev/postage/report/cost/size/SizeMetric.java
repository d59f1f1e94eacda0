package dev.postage.report.cost.size;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.MetricLabels;
import dev.postage.report.runs.TimeEstimate;
import java.util.List;
import java.util.stream.Stream;

/** What the classifier needs to know about the metric with this label. */
record SizeMetric(String label) {
    /** The metrics that may be other than zero in these counts. */
    static List<SizeMetric> in(Counts counts) {
        return Stream.concat(
                        Stream.of("instructions", "blocks", "bytes"),
                        Items.removedFrom(counts).extra().keySet().stream())
                .map(SizeMetric::new)
                .toList();
    }

    long of(Counts counts) {
        return counts.value(label);
    }

    /** By how much any formula may miss: a boxed number's bytes, for example, but never a whole statement or object. */
    double negligible() {
        return grain() > 1 ? 3 * grain() : 0.5;
    }

    /** The approximate cost, in one method, of a random event such as a hash collision or an array's padding. */
    double grain() {
        if (label.endsWith("instructions")) {
            return 25;
        }
        if (label.equals(TimeEstimate.LABEL)) {
            return 3;
        }
        return label.contains("bytes") && !MetricLabels.isRequested(label) ? 8 : 1;
    }
}
