package dev.postage.report.document.flame;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.text.Durations;
import dev.postage.report.document.text.MethodNames;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.runs.MethodKey;

/** Formats the name and the numbers of a frame. */
final class FrameFormatter {
    private final FlameGraph graph;

    FrameFormatter(FlameGraph graph) {
        this.graph = graph;
    }

    /** The full name. The frame of a thread has the thread's name as its class, and no method name. */
    static String name(MethodKey method) {
        return method.name().isEmpty() ? method.className() : MethodNames.of(method);
    }

    /** Class and method alone. */
    static String shortName(MethodKey method) {
        if (method.namesType()) {
            return method.className().replaceFirst(" .*\\.", " ");
        }
        return method.name().isEmpty() ? method.className() : MethodNames.shortened(method);
    }

    /** The cost of a frame with its callees, and its change or its share of {@code all}. */
    String numbers(long total, long totalBefore, long all) {
        MetricId metric = graph.metric();
        Amount now = amount(total);
        if (graph.comparison().isPresent()) {
            Amount before = amount(totalBefore);
            return (graph.caption().isOfTotals() ? "" : "per message: ") + MetricWords.value(metric, before)
                    + " before, " + MetricWords.value(metric, now) + " after, "
                    + MetricWords.signed(metric, now.minus(before));
        }
        String share = all == 0 ? "" : ", " + Numbers.share(now, amount(all));
        if (graph.caption().isOfTotals()) {
            return Numbers.whole(total) + share;
        }
        if (metric.type().isTime()) {
            return MetricWords.named(metric, Durations.of(now)) + " per message" + share;
        }
        return Numbers.perMessage(now) + " " + graph.caption().unit() + " per message, " + Numbers.whole(total)
                + " in total" + share;
    }

    private Amount amount(long number) {
        return new Amount(number, graph.messages());
    }
}
