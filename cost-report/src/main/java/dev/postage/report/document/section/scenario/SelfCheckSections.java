package dev.postage.report.document.section.scenario;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.waste.WasteRule;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.Cells;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ScenarioNotes;
import dev.postage.report.result.Costs;
import dev.postage.report.result.Judgement;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Coverage;
import dev.postage.report.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Evidence that the counts are complete: the agent's totals next to the JVM's own, and which classes were counted.
 *
 * <p>The JVM's total comes from {@code ThreadMXBean}, and is unknown with virtual threads. It exceeds the agent's by
 * the objects that the JVM creates internally, such as stack traces.
 */
public final class SelfCheckSections {
    /** Bytes that the JVM allocates by itself get a note once they reach 5 % of the counted bytes. */
    private static final int NOTABLE_FRACTION = 20;

    private SelfCheckSections() {}

    /** The table of checks, which a terminal shows only on request. */
    public static Section of(Result report, boolean verbose) {
        Content content = new Content();
        if (!report.measured().isEmpty()) {
            content.gap().add(checks(report)).gap().items(Tone.FAINT, coverageTotals(report));
        }
        Prominence prominence = verbose || !hold(report) ? Prominence.DETAIL : Prominence.REFERENCE;
        return content.toSection("Self-checks", Tone.STRONG, prominence).withRemark("in the largest runs");
    }

    /** The checks that failed, and what else the counts leave out or include. */
    public static List<String> notes(Result report) {
        List<String> notes = new ArrayList<>();
        for (Measured measured : report.measured()) {
            failure(measured).ifPresent(reason -> notes.add(measured.name() + " failed a self-check: " + reason + "."));
        }
        report.measured().stream()
                .flatMap(measured -> uncountedNote(measured).stream())
                .distinct()
                .forEach(notes::add);
        report.measured().forEach(measured -> madeByVmNote(measured).ifPresent(notes::add));
        String excluded = exclusionReasons(
                report.measured().stream().map(Measured::coverage).toList(), code -> code.is(Coverage.Kind.BY_OPTION));
        if (!excluded.isEmpty()) {
            notes.add("Some classes were not counted (" + excluded + ").");
        }
        notes.addAll(otherAgents(report));
        return notes;
    }

    private static boolean hold(Result report) {
        return report.measured().stream().allMatch(measured -> failure(measured).isEmpty());
    }

    /**
     * Why the self-check failed, if it did. A run with too many or too few deliveries has failed, so only the classes
     * and the bytes are left to check.
     */
    private static Optional<String> failure(Measured measured) {
        if (!measured.coverage().failed().isEmpty() && !hasCompleteSteadyCost(measured)) {
            return Optional.of("some classes could not be counted");
        }
        return measured.compared().get(1).madeByVmBytes().orElse(0) < 0
                ? Optional.of("Postage counted more bytes than the JVM allocated")
                : Optional.empty();
    }

    /**
     * Whether the steady cost is known to be complete. That is unknown for an inexact result, which lists no obstacles.
     */
    private static boolean hasCompleteSteadyCost(Measured measured) {
        return measured.verdict() != Judgement.Word.NOT_EXACT
                && measured.judgement().obstacles().stream()
                        .noneMatch(Verdict.Obstacle.FailedClasses.class::isInstance);
    }

    private static Optional<String> uncountedNote(Measured measured) {
        List<Coverage.Uncounted> failed = measured.coverage().failed();
        return failed.stream()
                .findFirst()
                .filter(_ -> hasCompleteSteadyCost(measured))
                .map(first -> first.className().replaceFirst("\\(.*", "")
                        + (failed.size() > 1 ? " and " + (failed.size() - 1) + " more" : "")
                        + " could not be counted. Cold costs may be too low, but the cost per message is complete.");
    }

    private static Optional<String> madeByVmNote(Measured measured) {
        long notable = Math.max(measured.messages(), measured.steady().bytes().difference() / NOTABLE_FRACTION);
        return madeByVmPerMessage(measured)
                .filter(bytes -> bytes.difference() >= notable)
                // advice on the exception says more, and the self-checks still have the number
                .filter(_ -> measured.sourceLines().stream()
                        .flatMap(lines -> lines.advice().stream())
                        .noneMatch(waste -> waste.rule().equals(WasteRule.ROUTINE_EXCEPTION.id())))
                .map(bytes -> measured.name() + ": the JVM itself allocates another "
                        + Numbers.brief(bytes)
                        + " bytes per message, as it does for stack traces. They are not in the table.");
    }

    public static Section coverage(Result report) {
        Table table = Table.light().listing("scenario");
        table.header()
                .text("scenario")
                .numbers("counted", "failed", "hidden, uncounted", "excluded")
                .text("why excluded");
        for (Measured measured : report.measured()) {
            Coverage coverage = measured.coverage();
            table.row()
                    .add(Cells.scenario(measured.name()))
                    .numbers(
                            Numbers.whole(coverage.classes()),
                            Numbers.whole(coverage.failed().size()),
                            Numbers.whole(coverage.hiddenUncounted()),
                            Numbers.whole(coverage.excluded().size()))
                    .text(exclusionReasons(List.of(coverage), _ -> true));
        }
        return new Content()
                .labelled("", table)
                .toSection("Classes that were counted", Tone.STRONG, Prominence.REFERENCE);
    }

    private static Table checks(Result report) {
        Table table = Table.ruled().listing("scenario");
        table.groups()
                .add(Cell.EMPTY)
                .each(
                        List.of("deliveries", "bytes", "made by the VM"),
                        group -> Cell.number(group).spanning(2));
        table.header().text("scenario").numbers("asked", "seen", "counted", "ThreadMXBean", "bytes", "per message");
        for (Measured measured : report.measured()) {
            Costs.RunTotals run = measured.compared().get(1);
            String perMessage =
                    madeByVmPerMessage(measured).map(Numbers::perMessage).orElse("unknown");
            table.row()
                    .add(Cells.scenario(measured.name()))
                    .numbers(
                            Numbers.whole(run.size().asked()),
                            Numbers.known(run.size().seen()))
                    .numbers(Numbers.whole(run.counts().bytes()), Numbers.known(run.allocatedBytes()))
                    .numbers(Numbers.known(run.madeByVmBytes()), perMessage);
        }
        return table;
    }

    private static Optional<Amount> madeByVmPerMessage(Measured measured) {
        OptionalLong lower = madeByVm(measured.compared().get(0));
        OptionalLong upper = madeByVm(measured.compared().get(1));
        return lower.isPresent() && upper.isPresent()
                ? Optional.of(new Amount(upper.getAsLong() - lower.getAsLong(), measured.messages()))
                : Optional.empty();
    }

    private static OptionalLong madeByVm(Costs.RunTotals run) {
        return run.window().map(Costs.Window::madeByVmBytes).orElse(run.madeByVmBytes());
    }

    private static List<String> coverageTotals(Result report) {
        List<Coverage> all = report.measured().stream().map(Measured::coverage).toList();
        String reasons = exclusionReasons(all, _ -> true);
        return List.of(
                "Counted " + range(all, Coverage::classes, "class") + ", including "
                        + range(all, Coverage::hiddenCounted, "hidden class") + "; "
                        + range(all, coverage -> coverage.failed().size(), "failed class") + ".",
                "Not counted: " + range(all, Coverage::hiddenUncounted, "hidden class")
                        + " loaded before the agent started; "
                        + range(all, coverage -> coverage.excluded().size(), "excluded class")
                        + (reasons.isEmpty() ? "" : " (" + reasons + ")") + ".");
    }

    private static String range(List<Coverage> coverages, ToLongFunction<Coverage> size, String noun) {
        LongSummaryStatistics sizes = coverages.stream().mapToLong(size).summaryStatistics();
        String from = sizes.getMin() == sizes.getMax() ? "" : Numbers.whole(sizes.getMin()) + " to ";
        return from + PlainText.counted(sizes.getMax(), noun);
    }

    /** Each reason among these classes, with the highest number of classes that one run excluded for it. */
    private static String exclusionReasons(List<Coverage> coverages, Predicate<Coverage.Uncounted> wanted) {
        Map<String, Long> highest = new TreeMap<>();
        for (Coverage coverage : coverages) {
            coverage.excluded().stream()
                    .filter(wanted)
                    .collect(Collectors.groupingBy(Coverage.Uncounted::reason, Collectors.counting()))
                    .forEach((reason, classes) -> highest.merge(reason, classes, Math::max));
        }
        return highest.entrySet().stream()
                .map(reason -> Numbers.whole(reason.getValue()) + ": " + asTyped(reason.getKey()))
                .collect(Collectors.joining(", "));
    }

    /** The agent gives a pattern as a regular expression, and suites' baselines depend on that form. */
    private static String asTyped(String reason) {
        return reason.contains("\\Q")
                ? reason.replace(".*", "*").replaceAll("\\.(?!\\\\E)", "?").replaceAll("\\\\Q(.)\\\\E", "$1")
                : reason;
    }

    private static List<String> otherAgents(Result report) {
        Map<String, List<String>> scenariosByAgents = new TreeMap<>(ScenarioNotes.namesByValue(
                report, measured -> report.rows().metadata(measured).fingerprint().otherAgents().stream()));

        List<String> lines = new ArrayList<>();
        scenariosByAgents.forEach((agents, names) -> {
            String which = names.size() == report.measured().size() ? "" : " of " + String.join(", ", names);
            lines.add("Other agents in the measured JVM" + which + ": " + agents
                    + ". The counts include the code that they add.");
        });
        if (report.measured().stream()
                .anyMatch(measured ->
                        report.rows().metadata(measured).fingerprint().hasLaterAgent())) {
            lines.add("Code that a later agent adds by retransforming classes is not counted.");
        }
        return lines;
    }
}
