package dev.postage.report.document.text;

import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Timing;
import dev.postage.report.result.Timing.Range;
import dev.postage.report.verdict.LimitCheck;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says what the bytes that were really allocated mean for the counted ones. Every claim holds for the whole confidence
 * interval.
 */
public final class JitFindings {
    private static final BigDecimal SMALLEST_OBJECT = BigDecimal.valueOf(8);
    private static final BigDecimal HALF = new BigDecimal("0.5");
    private static final String STILL_BROKEN = " The limit applies to the counts, so it is still broken.";

    private final Measured measured;
    private final Timing timing;
    private final Timing.Side now;

    private JitFindings(Measured measured, Timing timing, Timing.Side now) {
        this.measured = measured;
        this.timing = timing;
        this.now = now;
    }

    /** The sentences for one scenario; none if it was not timed or its bytes are as counted. */
    public static List<String> of(Measured measured, Timing timing) {
        return timing.now()
                .map(side -> new JitFindings(measured, timing, side).sentences())
                .orElse(List.of());
    }

    private List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        if (allocatesFewer()) {
            sentences.add("With the JIT, a message allocates fewer bytes than were counted: "
                    + RangeFormatter.bytes(now.bytes()) + " instead of " + Numbers.brief(counted()) + ".");
        }
        if (broken(Metric.BLOCKS).isPresent() || broken(Metric.BYTES).isPresent()) {
            sentences.addAll(onBrokenLimit());
        }
        for (Timing.SampledType sampled : timing.types()) {
            sentences.add(sampled.type() + " is in " + Numbers.whole(sampled.samples()) + " of "
                    + Numbers.whole(sampled.allSamples()) + " allocation samples.");
        }
        return sentences;
    }

    private boolean allocatesFewer() {
        return saved().compareTo(SMALLEST_OBJECT.max(counted().movePointLeft(2))) >= 0;
    }

    private List<String> onBrokenLimit() {
        if (now.allocatesNothing() && allocatesFewer()) {
            return List.of(
                    "The JIT removes the objects that broke the limit: a message allocates nothing." + STILL_BROKEN);
        }
        if (timing.comparison().isPresent()) {
            return bothSides(timing.comparison().get().moreBytes()).stream().toList();
        }
        return byTotal().stream().toList();
    }

    private Optional<String> bothSides(Range more) {
        if (growth().signum() <= 0) {
            return Optional.empty();
        }
        String figures = Numbers.brief(growth()) + " more bytes were counted, and the real change is "
                + RangeFormatter.bytes(more) + ".";
        BigDecimal half = growth().multiply(HALF);
        if (more.high().compareTo(half) < 0) {
            String part = more.low().compareTo(BigDecimal.ONE) < 0 ? "" : "most of ";
            return Optional.of(
                    "With the JIT, " + part + "the growth that broke the limit disappears: " + figures + STILL_BROKEN);
        }
        return Optional.of((more.low().compareTo(half) >= 0 ? "The growth remains with the JIT: " : "") + figures);
    }

    private Optional<String> byTotal() {
        if (!allocatesFewer()) {
            return Optional.empty();
        }
        if (growth().signum() > 0) {
            return Optional.of(
                            "The baseline was not timed, so this does not show whether the JIT removes the new objects"
                                    + " or others. To find out, run the old code with --timed too.")
                    .filter(_ -> measured.metricDetails().compiledCode().isEmpty());
        }
        return broken(Metric.BYTES)
                .flatMap(LimitCheck::allowed)
                .filter(allowed -> now.bytes().high().compareTo(Numbers.value(allowed)) <= 0)
                .map(_ -> "That is no more than the limit on bytes allows." + STILL_BROKEN);
    }

    private Optional<LimitCheck> broken(Metric metric) {
        return measured.judgement().limits(LimitCheck.Outcome.BROKEN).stream()
                .filter(check -> check.limit().measure().equals(Measure.steady(metric)))
                .findFirst();
    }

    private BigDecimal counted() {
        return Numbers.value(measured.steady().bytes());
    }

    /** How many of the counted bytes are certainly not allocated. */
    private BigDecimal saved() {
        return counted().subtract(now.bytes().high());
    }

    /** How many more bytes were counted than in the baseline; zero without one. */
    private BigDecimal growth() {
        return measured.before()
                .map(before -> Numbers.value(measured.steady().bytes().minus(before.bytes())))
                .orElse(BigDecimal.ZERO);
    }
}
