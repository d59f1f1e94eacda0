package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.lines.LineGrowth;
import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.function.ToDoubleFunction;

/** The source lines that have grown since a baseline, without the growth that has been accepted since it was saved. */
public final class GrownLines {
    private GrownLines() {}

    /**
     * The lines whose growth has a positive weight, the heaviest first.
     *
     * @param weight how much a difference of counts matters; it must be additive
     */
    public static List<LineCost> since(Recorded baseline, Cost cost, ToDoubleFunction<Counts> weight) {
        Map<String, Counts> open = new TreeMap<>(baseline.breakdown().accepted());
        List<LineCost> lines = new ArrayList<>(LineGrowth.between(
                baseline.breakdown().lines(), cost.lines().lines(), weight, line -> open.containsKey(causeOf(line))));
        if (open.isEmpty()) {
            return List.copyOf(lines);
        }
        lines.replaceAll(line -> without(line, open, causeOf(line)));
        // one caller is blamed for all the growth of a shared method, even if that of others was accepted
        for (String cause : List.copyOf(open.keySet())) {
            lines.replaceAll(line -> line.mostlyAt().isPresent() ? without(line, open, cause) : line);
        }
        return lines.stream()
                .filter(line -> weight.applyAsDouble(line.counts()) > 0)
                .sorted(Comparator.comparingDouble(line -> -weight.applyAsDouble(line.counts())))
                .toList();
    }

    /** Takes as much as possible of a cause's open amounts from a line. */
    private static LineCost without(LineCost line, Map<String, Counts> open, String cause) {
        Counts taken = line.counts().positivePart().combine(open.getOrDefault(cause, Counts.ZERO), Math::min);
        open.computeIfPresent(cause, (_, amounts) -> amounts.minus(taken));
        return line.with(line.description(), line.counts().minus(taken), line.mostlyAt());
    }

    /** The name under which the growth of a line is accepted, such as {@code shop.Sku#valid}. */
    public static String causeOf(LineCost line) {
        return (line.className() + "#" + line.method()).replace('$', '.');
    }

    /**
     * Reduces the growth of lines to what some messages explain, and scales it as if all messages were like those.
     *
     * @param messages how many of all those are
     */
    static List<LineCost> inSomeMessages(List<LineCost> lines, Cost cost, MetricId metric, int messages) {
        Map<String, Counts> inAll = byPosition(cost.lines().lines());
        Map<String, Counts> inSome = byPosition(cost.lines().steady().ofSome());
        double part = (double) messages / cost.figures().messages();
        List<LineCost> reduced = new ArrayList<>();
        for (LineCost line : lines) {
            Counts all = inAll.getOrDefault(line.position(), Counts.ZERO);
            Counts some = inSome.getOrDefault(line.position(), Counts.ZERO);
            // of the methods that a line calls, only the instructions are known
            MetricId by = metric.of(all) > 0 ? metric : Metric.INSTRUCTIONS;
            // their growth is their usual part, or as much as the line costs more in them than in the others
            double excess = (by.of(some) - part * by.of(all)) / Math.max(1 - part, Double.MIN_NORMAL);
            double share =
                    inSome.isEmpty() ? 1 : Math.clamp(excess / Math.max(1, by.of(line.counts())), Math.min(1, part), 1);
            reduced.add(scaled(line, value -> Math.round(value * share / part)));
        }
        return reduced;
    }

    static LineCost scaled(LineCost line, LongUnaryOperator scale) {
        return line.with(line.description(), line.counts().map(scale), line.mostlyAt());
    }

    private static Map<String, Counts> byPosition(List<MeasuredLine> lines) {
        Map<String, Counts> totals = new HashMap<>();
        for (MeasuredLine line : lines) {
            long called = line.callees().values().stream()
                    .mapToLong(MeasuredLine.Call::instructions)
                    .sum();
            totals.merge(line.place().position(), line.recorded().total().plus(new Counts(called, 0, 0)), Counts::plus);
        }
        return totals;
    }
}
