package dev.postage.report.render.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.Judgement;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.verdict.OtherBuild;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what is compared with a baseline of another build of the same release of Java. */
public final class BuildWords {
    private BuildWords() {}

    /** A line for each scenario that has such a baseline. */
    public static List<String> notes(ReportDocument report) {
        return report.measured().stream()
                .flatMap(measured -> note(measured).stream())
                .toList();
    }

    private static Optional<String> note(Measured measured) {
        return measured.judgement()
                .baseline()
                .flatMap(Judgement.Earlier::otherBuild)
                .map(build -> PlainText.printable(measured.name()) + ": baseline "
                        + measured.judgement().baselineName() + " was recorded with Java "
                        + PlainText.printable(build.java()) + ", another build of this release. "
                        + compared(build, measured.messages()) + " Whole runs are not compared.");
    }

    private static String compared(OtherBuild build, long messages) {
        String changes = Stream.of(Metric.values())
                .filter(metric -> !build.same(metric))
                .map(metric -> change(build, metric, messages))
                .collect(Collectors.joining(", "));
        return changes.isEmpty()
                ? "A message costs the same in the JDK's classes, so that its cost is compared as always."
                : "A message costs something else in the JDK's classes (" + changes
                        + "): limits on growth are judged where that makes no difference.";
    }

    private static String change(OtherBuild build, Metric metric, long messages) {
        long more = metric.of(build.more());
        long less = metric.of(build.less());
        String up = more == 0 ? "" : Numbers.signed(new Amount(more, messages));
        String down = less == 0 ? "" : Numbers.signed(new Amount(-less, messages));
        return up + (up.isEmpty() || down.isEmpty() ? "" : " and ") + down + " " + metric.displayName();
    }
}
