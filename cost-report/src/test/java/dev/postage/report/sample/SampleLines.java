package dev.postage.report.sample;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.lines.CallSites;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.RunException;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The {@linkplain Samples#consumer consumer}, whose handler is the source lines of {@code Tariff.fee}. Counts are per message. */
public final class SampleLines {
    private final List<CallTree.Call> calls = new ArrayList<>();
    private Counts handler = Counts.ZERO;

    /** A method of one line, which calls {@code Map.get}. */
    public static SampleLines tariff() {
        return new SampleLines().line(41, "java.util.Map#get", 9_000, 3);
    }

    /** Adds a line whose only instruction calls a library. Its code depends on the callee alone. */
    public SampleLines line(int number, String callee, long instructions, long objects) {
        SourceSite site = new SourceSite("Tariff.java", number, Integer.toHexString(callee.hashCode()), callee);
        calls.add(
                new CallTree.Call(-1, new MethodKey("shop.Tariff", "fee", site.appendTo("()V")), new Counts(1, 0, 0)));
        calls.add(new CallTree.Call(
                calls.size() - 1,
                new MethodKey("java.lang.String", "work", "()V"),
                new Counts(instructions - 1, objects, 16 * objects)));
        return elsewhere(instructions, objects);
    }

    /** Adds a cost that belongs to no line. */
    public SampleLines elsewhere(long instructions, long objects) {
        handler = handler.plus(new Counts(instructions, objects, 16 * objects));
        return this;
    }

    public Cost cost() throws RunException {
        return cost("fees", program -> program);
    }

    public Cost cost(String name, UnaryOperator<SampleProgram> change) throws RunException {
        Cost cost = Samples.cost(
                name, change.apply(Samples.consumer(handler.instructions(), handler.blocks(), handler.bytes())));
        long messages = cost.figures().messages();
        CallTree tree = new CallTree(calls.stream()
                .map(call -> new CallTree.Call(
                        call.caller(), call.method(), call.self().map(value -> value * messages)))
                .toList());
        return cost.withLines(LineCosts.of(tree, Owners.standard()));
    }

    /** A program that runs these lines once, in a start with so many further instructions. */
    public Cost atStartup(long instructions) throws RunException {
        CallTree tree = new CallTree(calls);
        return Samples.cost(
                        "fees",
                        Samples.consumer(1, 1, 16)
                                .method(
                                        "shop.Tariff",
                                        "fee",
                                        "()V",
                                        Samples.counts(instructions, 0, 0),
                                        Samples.counts(0, 0, 0)))
                .withLines(LineCosts.NONE.withCold(tree).withCalls(CallSites.NONE, CallSites.of(tree, List.of())));
    }

    /** Judges these lines against a baseline. */
    public Judged after(Cost before, String limit) throws Exception {
        return judged(Optional.of(BaselineFile.of("main", List.of(before))), limit);
    }

    /** Judges these lines without a baseline. */
    public Judged alone(String limit) throws Exception {
        return judged(Optional.empty(), limit);
    }

    private Judged judged(Optional<BaselineFile> baseline, String limit) throws Exception {
        return new Judge(baseline, List.of()).judge(cost(), List.of(Limit.parse(limit, new Origin.CommandLine(limit))));
    }
}
