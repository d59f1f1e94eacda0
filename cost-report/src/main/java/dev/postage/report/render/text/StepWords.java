package dev.postage.report.render.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.verdict.MethodGrowth;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What one release of a library changed against the one before. */
public final class StepWords {
    private StepWords() {}

    /** How many instructions more or less in per cent; empty where as many, and where nothing was before. */
    public static String change(Measured measured) {
        return measured.before()
                .map(before -> growth(measured, before.of(Metric.INSTRUCTIONS)))
                .orElse("");
    }

    private static String growth(Measured measured, Amount before) {
        Amount more = measured.steady().of(Metric.INSTRUCTIONS).minus(before);
        return more.difference() == 0 ? "" : Numbers.growth(more, before);
    }

    /** Whether the numbers are the same every time, and else how far apart they are. */
    public static String numbers(Measured measured) {
        return ExactnessFormatter.word(measured)
                + SpreadFormatter.share(measured).map(share -> " by " + share).orElse("");
    }

    /** Explains the label {@code one JVM}, if a release has it. */
    public static List<String> meanings(ReportDocument releases) {
        return releases.measured().stream()
                .filter(ExactnessFormatter::isFromOneJvm)
                .map(measured -> ExactnessFormatter.oneJvm(measured.certainty().proof()))
                .distinct()
                .toList();
    }

    /** The method whose own instructions changed most, with how much that is; empty where a message costs the same. */
    public static String most(Measured measured) {
        boolean same = measured.before().isEmpty()
                || Stream.of(Metric.values())
                        .allMatch(metric -> measured.steady()
                                .of(metric)
                                .equals(measured.before().get().of(metric)));
        if (same) {
            return "";
        }
        Comparator<MethodGrowth> bySize =
                Comparator.comparingLong(growth -> Math.abs(growth.more().instructions()));
        return measured.causes().changedMethods().stream()
                .flatMap(List::stream)
                .max(bySize)
                .map(growth -> Numbers.signed(new Amount(growth.more().instructions(), measured.messages())) + " in "
                        + MethodNames.shortened(growth.method()))
                .orElse("");
    }
}
