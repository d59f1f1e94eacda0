package dev.postage.report.document.text;

import dev.postage.report.cost.MetricId;
import dev.postage.report.result.Amounts;
import dev.postage.report.result.Fresh;
import dev.postage.report.result.Judgement;
import dev.postage.report.result.Measured;
import dev.postage.report.verdict.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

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

    /**
     * A note if the cost changed without passing, and the baseline was recorded with another host name, user or
     * directory; else empty.
     */
    public static List<String> otherEnvironment(Measured measured) {
        String differences = measured.fresh().map(Fresh::otherPlaces).orElse(List.of()).stream()
                .map(key -> ENVIRONMENT_NAMES.getOrDefault(key, key))
                .collect(Collectors.joining(", "));
        boolean otherPlatform = measured.metricDetails().otherPlatform().isPresent();
        if (differences.isEmpty() || !costDiffers(measured) || otherPlatform || keepsBaseline(measured)) {
            return List.of();
        }
        return List.of(measured.name() + ": the baseline was recorded with " + differences
                + ", which can change the cost if the program reads it.");
    }

    /** Whether a message costs something else than in the baseline, even if the two are not comparable. */
    static boolean costDiffers(Measured measured) {
        Optional<Amounts> before = measured.judgement().baseline().flatMap(Judgement.Earlier::steady);
        if (before.isEmpty()) {
            return false;
        }
        List<MetricId> differing = MetricFormatter.differing(measured.steady(), before.get());
        return !MetricFormatter.primary(differing).isEmpty()
                || measured.metricDetails().movement().isPresent();
    }

    /** Whether it passes against a baseline. What could have moved its cost then needs no mention. */
    static boolean keepsBaseline(Measured measured) {
        return measured.before().isPresent() && measured.verdict().exitCode() == ExitCode.WITHIN_LIMITS;
    }

    /** The option that saves a scenario's baseline again. */
    public static String renewalOption(Measured measured) {
        return measured.comesFromTest()
                ? "-Dpostage.cost=save-baseline"
                : "--save-baseline " + measured.judgement().baselineName();
    }
}
