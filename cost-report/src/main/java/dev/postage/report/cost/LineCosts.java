package dev.postage.report.cost;

import dev.postage.report.cost.lines.CallSites;
import dev.postage.report.cost.lines.CallTrees;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.cost.lines.RecordedLine;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Glob;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The steady cost by the code that asked for it, from a further run that counts by call path. Its numbers explain a verdict,
 * and only affect one if the baseline comes from another platform.
 *
 * @param lines the lines of the program's own code that messages execute
 * @param owners the cost by owner, with the work of the JDK charged to its callers; empty if it was not measured
 * @param cold the lines of the start and the first message, from yet another run; empty unless they explain a verdict
 * @param problem why the run failed
 * @param leaks what holds the retained memory; empty unless a limit on it is broken
 * @param smallerSizes the lines at each size but the largest, over the messages of its sample; empty unless they explain a curve
 * @param system the {@link SystemWork} in the steady cost
 * @param calls the trees that the lines come from, to compare with those of another version
 * @param waste the avoidable work in the steady cost
 * @param hotSpots by the position of a line, the method and jar of a library that most of its cost is in
 * @param sources what the lines were compiled from, by their {@link LineCost#source}
 */
public record LineCosts(
        List<MeasuredLine> lines,
        Map<String, Counts> owners,
        List<MeasuredLine> cold,
        Optional<String> problem,
        Optional<Leaks> leaks,
        Map<Long, List<MeasuredLine>> smallerSizes,
        Counts system,
        CallTrees calls,
        List<Waste> waste,
        Map<String, String> hotSpots,
        Map<String, SourceVersion> sources) {
    /** The run was not made. */
    public static final LineCosts NONE = new LineCosts(List.of(), Map.of(), List.of(), Optional.empty());

    public LineCosts {
        lines = List.copyOf(lines);
        cold = List.copyOf(cold);
        smallerSizes = Map.copyOf(smallerSizes);
    }

    /** Lines without the holders of a leak. */
    public LineCosts(
            List<MeasuredLine> lines, Map<String, Counts> owners, List<MeasuredLine> cold, Optional<String> problem) {
        this(
                lines,
                owners,
                cold,
                problem,
                Optional.empty(),
                Map.of(),
                Counts.ZERO,
                CallTrees.NONE,
                List.of(),
                Map.of(),
                Map.of());
    }

    /** The lines of a steady cost that was counted with the agent's option {@code lines}. */
    public static LineCosts of(CallTree tree, Owners owners) {
        return new LineCosts(
                LineCollector.linesOf(tree),
                owners.split(byCaller(tree)),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                SystemWork.in(tree),
                CallTrees.NONE,
                List.of(),
                Map.of(),
                Map.of());
    }

    /** These lines, and those of a cold start that was counted in the same way. */
    public LineCosts withCold(CallTree tree) {
        return new LineCosts(
                lines,
                owners,
                LineCollector.linesOf(tree),
                problem,
                leaks,
                smallerSizes,
                system,
                calls,
                waste,
                hotSpots,
                sources);
    }

    /** These lines, and their call trees. */
    public LineCosts withCalls(CallSites steady, CallSites start) {
        return with(new CallTrees(steady, start, calls.methods(), calls.earlier()));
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
        return new LineCosts(
                lines, owners, cold, problem, leaks, smallerSizes, system, trees, waste, hotSpots, sources);
    }

    /** These lines, and the holders of the retained memory. */
    public LineCosts withLeaks(Leaks found) {
        return new LineCosts(
                lines,
                owners,
                cold,
                problem,
                Optional.of(found),
                smallerSizes,
                system,
                calls,
                waste,
                hotSpots,
                sources);
    }

    /** These lines, and those at the smaller sizes. */
    public LineCosts withSmallerSizes(Map<Long, List<MeasuredLine>> bySize) {
        return new LineCosts(lines, owners, cold, problem, leaks, bySize, system, calls, waste, hotSpots, sources);
    }

    /** These lines, and the waste in them. */
    public LineCosts withWaste(List<Waste> found) {
        return withWaste(found, hotSpots);
    }

    /** The same with their {@link #hotSpots}. */
    public LineCosts withWaste(List<Waste> found, Map<String, String> spots) {
        return new LineCosts(lines, owners, cold, problem, leaks, smallerSizes, system, calls, found, spots, sources);
    }

    /** These lines, and their sources, which {@code versions} looks up by class name and file name. */
    public LineCosts withSources(BiFunction<String, String, SourceVersion> versions) {
        Map<String, SourceVersion> found = new HashMap<>();
        lines.stream()
                .map(MeasuredLine::place)
                .filter(place -> !place.file().isEmpty())
                .forEach(place -> found.put(place.source(), versions.apply(place.className(), place.file())));
        return new LineCosts(lines, owners, cold, problem, leaks, smallerSizes, system, calls, waste, hotSpots, found);
    }

    /** These lines without the waste at some {@linkplain Waste#isAt places}. */
    public LineCosts withoutWasteAt(List<Glob> places) {
        return withWaste(waste.stream()
                .filter(each -> places.stream().noneMatch(each::isAt))
                .toList());
    }

    /** The run failed for this reason. */
    public static LineCosts failed(String problem) {
        return new LineCosts(List.of(), Map.of(), List.of(), Optional.of(problem));
    }

    /** Charges each path to its last method outside the JDK, if it has one. */
    private static Map<MethodKey, Counts> byCaller(CallTree tree) {
        Owners standard = Owners.standard();
        Map<String, Boolean> inJdk = new HashMap<>();
        Map<MethodKey, Counts> sums = new HashMap<>();
        List<MethodKey> payers = new ArrayList<>();
        for (CallTree.Call call : tree.calls()) {
            boolean forCaller = call.method().namesType()
                    || inJdk.computeIfAbsent(
                            call.method().className(),
                            name -> standard.ownerOf(name).equals(Owners.JDK));
            MethodKey payer = forCaller && call.caller() >= 0 ? payers.get(call.caller()) : call.method();
            payers.add(payer);
            sums.merge(payer, call.self(), Counts::plus);
        }
        return sums;
    }

    /** The lines as a baseline keeps them. */
    public List<RecordedLine> recorded() {
        return lines.stream().map(MeasuredLine::recorded).toList();
    }
}
