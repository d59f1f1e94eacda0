package dev.postage.report.read;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.code.changes.BuiltCode;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.code.loops.ItemCall;
import dev.postage.report.code.loops.ItemCalls;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestedLines;
import dev.postage.report.cost.suite.TestedLines.Line;
import dev.postage.report.cost.waste.ChangedLineWaste;
import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.cost.waste.RepeatedWork;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.measure.WasteSearch;
import dev.postage.report.result.MethodLines;
import dev.postage.report.result.SuiteLineCosts;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Glob;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the lines of a suite that a report shows, and looks for waste in them.
 *
 * @param noAdvice the lines and methods whose waste is left out
 * @param versions returns the source version that a class was compiled from, given its binary name and the name of its
 *     file
 */
public record SuiteLineSearch(
        WasteSearch search, List<Glob> noAdvice, BiFunction<String, String, SourceVersion> versions) {

    private static final int MAX_LINES = 30;
    private static final int MAX_METHODS = 12;

    /**
     * Waste is reported if it is at least 1/200 of the main code's instructions, in all tests or in the tests that run
     * it.
     */
    private static final int MIN_SHARE = 200;

    /** One-time work is listed if it reaches {@link #MIN_SHARE} or this many instructions. */
    private static final int MIN_ONE_TIME = 1_000;

    /** Searches a suite that was counted by line. Only the classes that it has loaded are searched for loops. */
    public SuiteLineCosts in(SuiteCost suite) {
        return in(suite, new MainCode(suite.code().files().loaded().stream()), DataMappings.NONE);
    }

    /** Searches a suite that was counted by line, and looks for loops in the given main code. */
    public SuiteLineCosts in(SuiteCost suite, MainCode code, DataMappings mappings) {
        TestedLines tested = new TestedLines(suite);
        List<Line> all = tested.lines();
        long total = all.stream()
                .mapToLong(line -> line.cost().counts().instructions())
                .sum();
        Set<String> leading = all.stream()
                .filter(line -> line.leadsIn().isPresent())
                .sorted(Comparator.comparingInt(line -> -line.leadsIn().orElseThrow()))
                .limit(MAX_LINES)
                .map(line -> line.cost().position())
                .collect(Collectors.toSet());
        RepeatedWork repeats = new RepeatedWork(suite.calls().watched());
        List<Waste> advice = advice(suite, tested, all, repeats)
                .filter(waste -> !waste.hasKnownSaving()
                        || leading.contains(waste.line().position())
                        || MIN_SHARE * waste.line().counts().instructions()
                                >= Math.min(total, tested.inOrdinaryRows(waste.payer())))
                .sorted(Comparator.comparingLong(waste -> -waste.line().counts().instructions()))
                .toList();
        Set<String> advised =
                advice.stream().map(waste -> waste.line().position()).collect(Collectors.toSet());
        List<Line> shown = IntStream.range(0, all.size())
                .filter(rank ->
                        (rank < MAX_LINES && all.get(rank).cost().counts().instructions() > 0)
                                || leading.contains(all.get(rank).cost().position())
                                || advised.contains(all.get(rank).cost().position()))
                .mapToObj(all::get)
                .toList();
        List<MethodLines> methods = Stream.concat(
                        advice.stream().map(Waste::line), shown.stream().map(Line::cost))
                .filter(line -> line.line() > 0)
                .map(line -> around(line, all))
                .distinct()
                .limit(MAX_METHODS)
                .toList();
        ItemCalls calls = new ItemCalls(code, mappings, suite.calls().reads().paths());
        List<Waste> findings = Stream.concat(loops(calls), repeats.notingOverlap(advice).stream())
                .toList();
        List<LineCost> oneTime = tested.oneTimeLines().stream()
                .filter(line -> line.counts().instructions() >= Math.min(MIN_ONE_TIME, total / MIN_SHARE))
                .toList();
        return new SuiteLineCosts(total, shown, findings, methods, List.of(), oneTime);
    }

    /**
     * The calls that a loop makes for each item, in this order: reads that a test ran, other certain reads, possible
     * reads, and writes.
     */
    private Stream<Waste> loops(ItemCalls calls) {
        List<ItemCall> listed = calls.all().stream()
                .filter(call -> call.certain().possible() && (call.reads() || call.tested()))
                .toList();
        return ItemCalls.innermost(listed).stream()
                .sorted(Comparator.comparing((ItemCall call) -> !call.reads())
                        .thenComparing(call -> !call.tested())
                        .thenComparing(call -> call.certain().doubt().isPresent()))
                .map(call -> ItemWaste.of(call, call.certain()))
                .filter(waste -> !search.isMarked(waste) && noAdvice.stream().noneMatch(waste::isAt));
    }

    /** Finds waste in all code, by comparing it with an empty project so that every line counts as changed. */
    private Stream<Waste> advice(SuiteCost suite, TestedLines tested, List<Line> lines, RepeatedWork repeats) {
        Map<MethodKey, MethodCost> costs = tested.methods();
        Set<String> classes =
                lines.stream().map(line -> line.cost().className()).collect(Collectors.toSet());
        List<CompiledClass> compiled = suite.code().files().loaded().stream()
                .filter(type -> classes.contains(type.name()))
                .toList();
        return BuiltCode.of(Map.of()).editsIn(Map.of("", compiled)).methods().values().stream()
                .filter(method ->
                        costs.getOrDefault(method.key(), MethodCost.NONE).calls() > 0)
                .map(it -> new ChangedLineWaste(it, tested.withLogArguments(it, costs.get(it.key())), Counts.ZERO))
                .flatMap(method -> search.in(method, repeats).stream().map(waste -> within(method.cost(), waste)))
                .filter(waste -> noAdvice.stream().noneMatch(waste::isAt));
    }

    /**
     * Adds the inclusive cost of the enclosing method to a finding. That cost excludes first uses, as the saving does.
     */
    static Waste within(MethodCost method, Waste waste) {
        Counts saving = waste.line().counts().retaining(MethodCost.OPERATIONS);
        long once = method.sites().values().stream()
                .mapToLong(call -> call.extra(InclusiveCost.IN_FIRST_USES))
                .sum();
        long whole = saving.instructions() > 0 ? Math.max(0, method.total().instructions() - once) : 0;
        return waste.with(saving.plus(MethodCost.event(MethodCost.IN_METHOD, whole)));
    }

    private MethodLines around(LineCost place, List<Line> all) {
        List<LineCost> lines = all.stream()
                .map(Line::cost)
                .filter(line ->
                        line.source().equals(place.source()) && line.method().equals(place.method()))
                .toList();
        return MethodLines.of(place, versions.apply(place.className(), place.file()), lines);
    }
}
