package dev.postage.report.cost;

import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * The steady cost, charged to the code that asked for it.
 *
 * @param lines the lines of the program's own code that messages execute
 * @param owners the cost by owner, with the work of the JDK charged to its callers; empty if it was not measured
 * @param system the {@link SystemWork} in it
 * @param sources what the lines were compiled from, by their {@link LineCost#source}
 * @param ofSome the lines in the messages that have broken a limit; empty unless only some have
 */
public record SteadyLines(
        List<MeasuredLine> lines,
        Map<String, Counts> owners,
        Counts system,
        Map<String, SourceVersion> sources,
        List<MeasuredLine> ofSome) {

    static final SteadyLines NONE = new SteadyLines(List.of(), Map.of(), Counts.ZERO, Map.of(), List.of());

    public SteadyLines {
        lines = List.copyOf(lines);
    }

    static SteadyLines of(CallTree tree, Owners owners) {
        return new SteadyLines(
                LineCollector.linesOf(tree), owners.split(byCaller(tree)), SystemWork.in(tree), Map.of(), List.of());
    }

    /** The whole cost, including what belongs to no line. */
    public Counts total() {
        return owners.values().stream().reduce(Counts.ZERO, Counts::plus);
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

    SteadyLines withSources(BiFunction<String, String, SourceVersion> versions) {
        Map<String, SourceVersion> found = new HashMap<>();
        for (MeasuredLine line : lines) {
            LineCost place = line.place();
            if (!place.file().isEmpty()) {
                found.put(place.source(), versions.apply(place.className(), place.file()));
            }
        }
        return new SteadyLines(lines, owners, system, found, ofSome);
    }
}
