package dev.postage.report.cost;

import dev.postage.report.cost.lines.CallSites;
import dev.postage.report.cost.lines.CallTrees;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.cost.lines.RecordedLine;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Glob;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The steady cost by the code that asked for it, from a further run that counts by call path. Its numbers explain a verdict,
 * and only affect one if the baseline comes from another platform.
 *
 * @param cold the lines of the start and the first message, from yet another run; empty unless they explain a verdict
 * @param smallerSizes the lines at each size but the largest, over the messages of its sample; empty unless they explain a curve
 * @param calls the trees that the lines come from, to compare with those of another version
 * @param problem why the run failed
 */
public record LineCosts(
        SteadyLines steady,
        List<MeasuredLine> cold,
        Map<Long, List<MeasuredLine>> smallerSizes,
        CallTrees calls,
        Inefficiencies inefficiencies,
        Optional<String> problem) {

    /** The run was not made. */
    public static final LineCosts NONE = new LineCosts(SteadyLines.NONE, List.of(), Optional.empty());

    public LineCosts {
        cold = List.copyOf(cold);
        smallerSizes = Map.copyOf(smallerSizes);
    }

    /** Lines about which nothing else is known yet. */
    public LineCosts(SteadyLines steady, List<MeasuredLine> cold, Optional<String> problem) {
        this(steady, cold, Map.of(), CallTrees.NONE, Inefficiencies.NONE, problem);
    }

    /** The lines of a steady cost that was counted with the agent's option {@code lines}. */
    public static LineCosts of(CallTree tree, Owners owners) {
        return new LineCosts(SteadyLines.of(tree, owners), List.of(), Optional.empty());
    }

    /** The run failed for this reason. */
    public static LineCosts failed(String problem) {
        return new LineCosts(SteadyLines.NONE, List.of(), Optional.of(problem));
    }

    /** These lines, and those of a cold start that was counted in the same way. */
    public LineCosts withCold(CallTree tree) {
        return new LineCosts(steady, LineCollector.linesOf(tree), smallerSizes, calls, inefficiencies, problem);
    }

    /** These lines, and those of only some messages, which were counted in the same way. */
    public LineCosts withSomeMessages(CallTree tree) {
        SteadyLines more = new SteadyLines(
                steady.lines(), steady.owners(), steady.system(), steady.sources(), LineCollector.linesOf(tree));
        return new LineCosts(more, cold, smallerSizes, calls, inefficiencies, problem);
    }

    /** These lines, and those at the smaller sizes. */
    public LineCosts withSmallerSizes(Map<Long, List<MeasuredLine>> bySize) {
        return new LineCosts(steady, cold, bySize, calls, inefficiencies, problem);
    }

    /** These lines, and their sources, which {@code versions} looks up by class name and file name. */
    public LineCosts withSources(BiFunction<String, String, SourceVersion> versions) {
        return new LineCosts(steady.withSources(versions), cold, smallerSizes, calls, inefficiencies, problem);
    }

    /** These lines, and their call trees. */
    public LineCosts withCalls(CallSites messages, CallSites start) {
        return with(new CallTrees(messages, start, calls.methods(), calls.earlier()));
    }

    /** These lines, and what their methods cost with their callees. */
    public LineCosts withMethods(Optional<Map<MethodKey, MethodCost>> methods) {
        return with(new CallTrees(calls.steady(), calls.cold(), methods, calls.earlier()));
    }

    /** These lines, and the call trees of an earlier version. */
    public LineCosts after(LineCosts earlier) {
        return earlier.calls.equals(CallTrees.NONE)
                ? this
                : with(new CallTrees(calls.steady(), calls.cold(), calls.methods(), Optional.of(earlier.calls)));
    }

    private LineCosts with(CallTrees trees) {
        return new LineCosts(steady, cold, smallerSizes, trees, inefficiencies, problem);
    }

    private LineCosts with(Inefficiencies found) {
        return new LineCosts(steady, cold, smallerSizes, calls, found, problem);
    }

    /** These lines, and the holders of the retained memory. */
    public LineCosts withLeaks(Leaks found) {
        return with(new Inefficiencies(inefficiencies.waste(), inefficiencies.hotSpots(), Optional.of(found)));
    }

    /** These lines, and the waste in them. */
    public LineCosts withWaste(List<Waste> found) {
        return withWaste(found, inefficiencies.hotSpots());
    }

    /** These lines, with the waste in them and their {@link Inefficiencies#hotSpots}. */
    public LineCosts withWaste(List<Waste> found, Map<String, String> hotSpots) {
        return with(new Inefficiencies(found, hotSpots, inefficiencies.leaks()));
    }

    /** These lines without the waste at some {@linkplain Waste#isAt places}. */
    public LineCosts withoutWasteAt(List<Glob> places) {
        return withWaste(inefficiencies.waste().stream()
                .filter(each -> places.stream().noneMatch(each::isAt))
                .toList());
    }

    /** As in {@link SteadyLines}. */
    public List<MeasuredLine> lines() {
        return steady.lines();
    }

    /** The lines as a baseline keeps them. */
    public List<RecordedLine> recorded() {
        return lines().stream().map(MeasuredLine::recorded).toList();
    }
}
