package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.Unit;
import dev.postage.report.verdict.ComplexityLimits;
import dev.postage.report.verdict.Verdict.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains why a result cannot be compared with its baseline or its limits. */
public final class IncomparabilityFormatter {
    /** Old and new values that are longer than this together are shown as their difference. */
    private static final int MAX_VALUES_LENGTH = 100;

    private static final int MAX_NAMED = 3;

    /**
     * One statement about an obstacle.
     *
     * @param details the items that the sentence introduces, such as class names; may be empty
     */
    public record Reason(String sentence, List<String> details) {}

    private IncomparabilityFormatter() {}

    /** The {@link #reasons} as indented, printable lines, for error messages. */
    public static List<String> lines(Obstacle obstacle, String baseline) {
        return reasons(obstacle, baseline).stream()
                .flatMap(reason -> Stream.concat(
                        Stream.of("  " + reason.sentence()),
                        reason.details().stream().map(detail -> "    " + detail)))
                .map(PlainText::printable)
                .toList();
    }

    /** Explains one obstacle to the comparison with the named baseline. */
    public static List<Reason> reasons(Obstacle obstacle, String baseline) {
        return switch (obstacle) {
            case Obstacle.OtherFingerprint(List<Fingerprint.Difference> all) ->
                PlatformChange.obstaclesAmong(all).isEmpty() ? platform(all, baseline) : conditions(all, baseline);
            case Obstacle.OutdatedBaseline(List<Measure> measures) -> List.of(reason(outdated(measures, baseline)));
            case Obstacle.FailedClasses failed -> failedClasses(failed);
            case Obstacle.LowerCoverage lower -> List.of(reason(lowerCoverage(lower, baseline)));
            case Obstacle.OtherUnit(Unit unit) ->
                List.of(reason("Limits are in " + Unit.INSTRUCTIONS.label() + ", but this run counted " + unit.label()
                        + ". Remove the program's own JIT flags, or give it a separate baseline."));
            case Obstacle.StoredState(String metric) ->
                List.of(
                        reason("A run finds what earlier runs have stored: the same messages differ in " + metric
                                + ", so the cost of one is unknown."),
                        reason(
                                "Have the program start with an empty store, or use new IDs in each run. Random IDs need"
                                        + " the JVM option -Djava.util.secureRandomSeed=true, because Postage fixes the seeds."));
            case Obstacle.OtherInput(List<String> inputs) ->
                List.of(
                        reason("The input differs from that of baseline " + baseline + " in "
                                + PlainText.abridged(inputs, ", ", MAX_NAMED, "input") + "."),
                        reason("Check the change with the old input first, and then save the baseline again."));
            case Obstacle.SkippedMethods(List<String> methods) ->
                List.of(
                        reason("Baseline " + baseline + " counted inside " + PlainText.enumerated(methods)
                                + ", which the messages did not run this time."),
                        reason("Correct the names in 'inside', and save the baseline again."));
            case Obstacle.StaleClasses(List<String> files) ->
                List.of(reason("These counts are of older code: " + PlainText.abridged(files, ", ", MAX_NAMED, "file")
                        + (files.size() == 1 ? " has" : " have")
                        + " changed since the build. Rebuild, and measure again."));
            case Obstacle.OtherThreads others -> otherThreads(others);
            case Obstacle.LaterWork later -> laterWork(later);
            case Obstacle.UnmeasuredMetric unmeasured -> List.of(reason(unmeasured(unmeasured, baseline)));
            case Obstacle.OtherMessages(long before, long now) ->
                List.of(reason("This run measured " + PlainText.counted(now, "message") + ", but baseline " + baseline
                        + " measured " + Numbers.whole(before)));
        };
    }

    private static List<Reason> failedClasses(Obstacle.FailedClasses failed) {
        return List.of(
                new Reason(
                        PlainText.counted(failed.classes().size(), "class")
                                + " could not be instrumented, so the counts are a lower bound:",
                        failed.classes().stream()
                                .map(each -> each.className() + ": " + each.reason())
                                .toList()),
                reason("To get a verdict, remove the cause, for example by splitting a large method, or leave the"
                        + " class out with --exclude."));
    }

    private static String lowerCoverage(Obstacle.LowerCoverage lower, String baseline) {
        String what = lower.kind() == Obstacle.LowerCoverage.Kind.HIDDEN ? "hidden class" : "excluded class";
        return PlainText.counted(lower.now(), what) + " ran uncounted, compared with " + Numbers.whole(lower.before())
                + " when baseline " + baseline + " was recorded."
                + " Work may have moved there. If that is intended, save the baseline again.";
    }

    private static List<Reason> laterWork(Obstacle.LaterWork later) {
        if (later.more().instructions() <= 0) {
            return List.of(
                    reason("The larger run cost less than the smaller one, so the cost of a message is unknown."),
                    reason("Measure more messages, or name the handler with --delivery or --inside."));
        }
        return List.of(
                reason("Work continues after the last message has been handled, and is not included in these counts: "
                        + Numbers.perMessage(new Amount(later.more().instructions(), later.messages()))
                        + " instructions per message."),
                reason("Remove the delivery point to compare whole runs, or name the method that does this work."));
    }

    private static List<Reason> platform(List<Fingerprint.Difference> differences, String baseline) {
        return List.of(
                new Reason(
                        "A limit on growth cannot be checked, because either your change or the platform may have moved the cost:",
                        differences.stream()
                                .map(IncomparabilityFormatter::difference)
                                .toList()),
                reason("Check the change on the platform of baseline " + baseline
                        + ", and then save it again here, or keep a baseline for each platform."));
    }

    private static String unmeasured(Obstacle.UnmeasuredMetric unmeasured, String baseline) {
        String label = unmeasured.metric();
        Optional<MetricId> metric = MetricId.parse(label);
        if (unmeasured.lacksSizes()) {
            String name = metric.map(MetricId::displayName).orElse(label);
            return "The limit on " + name + " cannot be checked. " + ComplexityLimits.NEEDS_SIZES;
        }
        Optional<Measure> partial =
                Measure.labelled(label).filter(measure -> !measure.equals(Measure.steady(measure.id())));
        if (partial.isPresent()) {
            String lacks = "Baseline " + baseline + " lacks code that could not be counted, so save it again.";
            return "The limit on " + partial.get().displayName() + " cannot be checked. "
                    + unmeasured.reason().orElse(lacks);
        }
        if (unmeasured.inBaseline()) {
            return "Baseline " + baseline + " does not have " + label
                    + ", so its growth cannot be checked. Save the baseline again.";
        }
        boolean background = metric.isPresent() && metric.get().type().isBackground();
        return label + " was not measured, so its limit cannot be checked."
                + (background ? " It only exists if --delivery, --inside or --threads leaves threads out." : "");
    }

    /** Says which growth a baseline from another release leaves unchecked. */
    public static String outdated(List<Measure> measures, String baseline) {
        String first = measures.getFirst().displayName();
        String names =
                measures.size() == 1 ? first : first + " and " + PlainText.counted(measures.size() - 1, "other metric");
        return "Another version of Postage saved baseline " + baseline + ", so growth in " + names
                + " cannot be checked.";
    }

    /** The old and the new value of a condition. Of two long lists, such as JVM flags, only the words that differ. */
    public static String difference(Fingerprint.Difference difference) {
        String before = value(difference.before());
        String now = value(difference.now());
        String removed = onlyIn(before, now);
        String added = onlyIn(now, before);
        if (before.length() + now.length() <= MAX_VALUES_LENGTH || (removed.isEmpty() && added.isEmpty())) {
            return difference.name() + ": " + before + " -> " + now;
        }
        List<String> changes = new ArrayList<>();
        if (!removed.isEmpty()) {
            changes.add("no longer " + removed);
        }
        if (!added.isEmpty()) {
            changes.add("now with " + added);
        }
        return difference.name() + ": " + String.join(", ", changes);
    }

    private static List<Reason> otherThreads(Obstacle.OtherThreads others) {
        List<String> pools = new ArrayList<>();
        others.pools()
                .forEach((pool, work) ->
                        pools.add(ThreadNotes.name(pool) + ": " + ThreadNotes.perMessage(work, others.messages())));
        return List.of(
                new Reason("Other threads also do work for each message, which these counts do not include:", pools),
                reason(
                        "The baseline has no figure for other threads. If their work is intended, save the baseline again."));
    }

    // Another JDK or unit also changes flags and classes, so these two are named first, each with its own advice.
    private static List<Reason> conditions(List<Fingerprint.Difference> differences, String baseline) {
        List<Reason> reasons = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Fingerprint.Difference difference : differences) {
            String before = value(difference.before());
            String now = value(difference.now());
            switch (difference.subject()) {
                case JAVA_VERSION ->
                    reasons.addFirst(reason("Baseline " + baseline + " was recorded with Java " + before
                            + ", but this run used Java " + now
                            + ". Use the same version, or save a baseline for this one."));
                case UNIT ->
                    reasons.add(reason("Baseline " + baseline + " counts " + before + ", but this run counts " + now
                            + ". Run both with the same JIT flags."));
                case AGENT_VERSION ->
                    reasons.add(reason("Postage now counts work that baseline " + baseline
                            + " left out. Save the baseline again."));
                case PROGRAM, OTHER_AGENTS, OTHER -> others.add(difference(difference));
            }
        }
        if (!others.isEmpty()) {
            reasons.add(new Reason("Baseline " + baseline + " was recorded under different conditions:", others));
        }
        if (differences.stream().anyMatch(IncomparabilityFormatter::countedJacoco)) {
            reasons.add(reason("Postage no longer counts JaCoCo's probes. Save the baseline again."));
        }
        return reasons;
    }

    private static boolean countedJacoco(Fingerprint.Difference difference) {
        return difference.subject() == Fingerprint.Subject.OTHER_AGENTS
                && value(difference.before()).contains("jacoco");
    }

    private static Reason reason(String sentence) {
        return new Reason(sentence, List.of());
    }

    private static String value(Optional<String> value) {
        return value.map(text -> text.isEmpty() ? "(none)" : text).orElse("(absent)");
    }

    private static String onlyIn(String here, String there) {
        List<String> words = new ArrayList<>(List.of(here.split(" ")));
        words.removeAll(List.of(there.split(" ")));
        return String.join(" ", words);
    }
}
