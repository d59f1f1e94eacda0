package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.Fresh;
import dev.postage.report.document.Judgement;
import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.OtherBuild;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Sentences about a scenario's baseline: that it is missing, how it was recorded, and what to do after a breach. */
public final class BaselineNotes {
    private static final Map<String, String> ENVIRONMENT_NAMES = Map.of(
            "host", "a different host name",
            "user", "a different user name",
            "home", "a different home directory",
            "folder", "a different working directory",
            "path", "a different PATH",
            "temporary", "a different TMPDIR");

    private static final int MAX_DEFAULTS = 2;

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

    /** Explains default limits that were broken and how to find the callers of what grew; empty without a breach. */
    public static List<String> afterBreach(ReportDocument report) {
        List<Measured> breaches = report.measured().stream()
                .filter(measured -> measured.verdict() == Word.BREACH)
                .toList();
        List<String> notes = new ArrayList<>();
        if (breaches.stream()
                .anyMatch(
                        measured -> LimitFormatter.defaults(measured.judgement().limits(Outcome.BROKEN)) > 0)) {
            notes.add(defaultsNote(breaches));
        }
        breaches.stream()
                .map(measured -> howToSeeCallers(report, measured))
                .distinct()
                .forEach(notes::add);
        return notes;
    }

    /** Each baseline has its own defaults. This names those that applied, else the broken ones, unless they are many too. */
    private static String defaultsNote(List<Measured> breaches) {
        return Stream.of(
                        defaults(breaches, check -> true),
                        defaults(breaches, check -> check.outcome() == Outcome.BROKEN))
                .filter(defaults -> defaults.size() <= MAX_DEFAULTS)
                .findFirst()
                .map(defaults -> "When comparing with a baseline, " + String.join(" and ", defaults)
                        + (defaults.size() == 1 ? " applies" : " apply")
                        + " by default. To override a default, set your own percentage limit on that metric.")
                .orElse("To override a default limit, set your own percentage limit on that metric.");
    }

    private static List<String> defaults(List<Measured> scenarios, Predicate<LimitCheck> chosen) {
        return scenarios.stream()
                .flatMap(measured -> measured.judgement().limits().stream())
                .filter(chosen)
                .map(LimitCheck::limit)
                .filter(limit -> limit.origin() instanceof Origin.BuiltIn)
                .map(LimitFormatter::limit)
                .distinct()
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

    private static String howToSeeCallers(ReportDocument report, Measured measured) {
        if (report.upgrade().isPresent()) {
            // only the command line knows the exact command, and prints it itself
            return "A flame graph of the change shows the callers of the methods that grew.";
        }
        List<MetricId> broken = MetricFormatter.broken(measured);
        if (broken.stream().allMatch(id -> id.type().isRetained())) {
            return "To see where the retained objects are allocated, run postage flame --metric objects with the same"
                    + " scenario or program.";
        }
        // time follows the counts, so it is only worth drawing if no count broke its limit
        String metric = broken.stream()
                .filter(id -> !MetricId.standard().contains(id) && !id.type().isRetained())
                .filter(id -> !id.type().isTime() || broken.size() == 1)
                .findFirst()
                .map(id -> " --metric '" + id.label() + "'")
                .orElse("");
        if (measured.before().isEmpty()) {
            return "To see the call paths, run postage flame" + metric + " with the same scenario or program.";
        }
        String baseline = measured.judgement().baselineName();
        return "To see the call paths that grew, run postage flame ..." + metric + " --save-baseline " + baseline
                + " on the old code, then postage flame ..." + metric + " --baseline " + baseline + " on the new code.";
    }
}
