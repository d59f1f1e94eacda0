package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.Fresh;
import dev.postage.report.document.Judgement;
import dev.postage.report.document.Measured;
import dev.postage.report.verdict.OtherBuild;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Sentences about a scenario's baseline: that it is missing, or how it was recorded. */
public final class BaselineNotes {
    private static final Map<String, String> ENVIRONMENT_NAMES = Map.of(
            "host", "a different host name",
            "user", "a different user name",
            "home", "a different home directory",
            "folder", "a different working directory",
            "path", "a different PATH",
            "temporary", "a different TMPDIR");

    private BaselineNotes() {}

    /** Says what is missing and how to record it. */
    public static String missing(Measured measured) {
        if (measured.comesFromTest()) {
            return "run the test on your own machine and commit the file that it writes to src/test/postage";
        }
        String name = measured.judgement().baselineName();
        boolean fileExists = measured.fresh().map(Fresh::baselineFile).orElse(true);
        return (fileExists ? "baseline " + name + " has no entry for it" : "there is no baseline " + name)
                + "; save one with --save-baseline " + name;
    }

    /** A note if the cost changed and the baseline was recorded with another host name, user or directory; else empty. */
    public static List<String> otherEnvironment(Measured measured) {
        String differences = measured.fresh().map(Fresh::otherPlaces).orElse(List.of()).stream()
                .map(key -> ENVIRONMENT_NAMES.getOrDefault(key, key))
                .collect(Collectors.joining(", "));
        return differences.isEmpty() || !costDiffers(measured)
                ? List.of()
                : List.of(measured.name() + ": the baseline was recorded with " + differences
                        + ", which can change the cost if the program reads it.");
    }

    /** A note on what is compared if the baseline was recorded with another build of the same Java release; else empty. */
    public static List<String> otherJavaBuild(Measured measured) {
        return measured.judgement().baseline().flatMap(Judgement.Earlier::otherBuild).stream()
                .map(build ->
                        measured.name() + ": baseline " + measured.judgement().baselineName()
                                + " was recorded with Java " + build.java() + ", a different build of this release. "
                                + jdkChanges(build, measured) + " Whole runs are not compared.")
                .toList();
    }

    /** Whether a message costs something else than in the baseline, even if the two are not comparable. */
    static boolean costDiffers(Measured measured) {
        return measured.judgement()
                .baseline()
                .flatMap(Judgement.Earlier::steady)
                .filter(before -> !MetricFormatter.primary(MetricFormatter.differing(measured.steady(), before))
                                .isEmpty()
                        || measured.metricDetails().movement().isPresent())
                .isPresent();
    }

    private static String jdkChanges(OtherBuild build, Measured measured) {
        List<MetricId> changed = measured.metrics().stream()
                .filter(metric -> !build.same(metric))
                .toList();
        if (changed.isEmpty()) {
            return "The cost in JDK classes is unchanged, so the cost per message is compared as usual.";
        }
        String changes = MetricFormatter.list(
                changed,
                metric -> LongStream.of(metric.of(build.more()), -metric.of(build.less()))
                        .filter(change -> change != 0)
                        .mapToObj(change -> Numbers.signed(new Amount(change, measured.messages())))
                        .collect(Collectors.joining(" and ")));
        return "The cost per message in JDK classes has changed (" + changes
                + "), so growth limits are checked only if that cannot affect the verdict.";
    }
}
