package dev.postage.report.code.loops;

import dev.postage.report.code.classes.ValueFlow;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * Answers whether a loop may skip a call for some items, because the call is conditional or the loop can end early.
 * The code then does not show how often it is made. A way that ends with an exception skips nothing.
 */
record Skips(MainLoops loops) {
    private static final String STREAM = "java/util/stream/.*";
    private static final String SHORT_CIRCUIT = "(any|all|none)Match|find(First|Any)|limit|takeWhile";

    /** @param loop one of those around the head of the chain */
    boolean arePossible(CallChain chain, ItemLoops.Loop loop) {
        Site head = chain.head();
        boolean inLoop = loop.item().isPresent()
                ? inIteration(head, loop.at()) || passesFallback(head)
                : inPipeline(loops.of(head.method()), loop.at());
        return inLoop || chain.sites().stream().skip(1).anyMatch(site -> inMethod(site) || passesFallback(site));
    }

    private boolean inIteration(Site site, AbstractInsnNode start) {
        ValueFlow flow = loops.of(site.method()).flow;
        int call = flow.indexOf(site.at());
        for (NavigableSet<Integer> body : flow.paths().loops()) {
            if (body.contains(call)) {
                if (inBody(flow, body, call) || endsEarly(flow, body)) {
                    return true;
                } else if (body.contains(flow.indexOf(start))
                        && body.headSet(flow.indexOf(start)).stream()
                                .allMatch(each -> flow.code().get(each).getOpcode() < 0)) {
                    return false;
                }
                // for the next loop around it, this loop stands for the call
                call = body.first();
            }
        }
        return false;
    }

    private static boolean inBody(ValueFlow flow, NavigableSet<Integer> body, int call) {
        return flow.paths()
                .after(body.first(), each -> each != call && body.contains(each))
                .contains(body.first());
    }

    /** Every loop has one exit for the end of its items. */
    private static boolean endsEarly(ValueFlow flow, NavigableSet<Integer> body) {
        long exits = flow.paths().exitsOf(body).stream()
                .filter(exit -> returns(flow, flow.paths().after(exit, each -> !body.contains(each))))
                .count();
        return exits > 1;
    }

    /** Whether a method can return without making a call, or without reaching the outermost loop around it. */
    private boolean inMethod(Site site) {
        ValueFlow flow = loops.of(site.method()).flow;
        int call = flow.indexOf(site.at());
        int needed = flow.paths().loops().stream()
                .filter(body -> body.contains(call))
                .mapToInt(NavigableSet::first)
                .min()
                .orElse(call);
        return (needed > 0 && returns(flow, flow.paths().after(0, each -> each != needed)))
                || inIteration(site, flow.code().getFirst());
    }

    private static boolean returns(ValueFlow flow, Collection<Integer> instructions) {
        return instructions.stream()
                .map(each -> flow.code().get(each).getOpcode())
                .anyMatch(opcode -> opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN);
    }

    /** Whether a site gives a function to a cache or an {@code Optional}, which may not run it. */
    private boolean passesFallback(Site site) {
        Optional<? extends AbstractInsnNode> call =
                site.isFunction() ? loops.of(site.method()).consumerOf(site.at()) : Optional.of(site.at());
        return call.isPresent()
                && (Loops.calls(call.get(), ".*", "computeIf(Absent|Present)")
                        || Loops.calls(call.get(), "java/util/Optional.*|(com/(github|google)|org)/.*Cache", ".*"));
    }

    /** Whether a stream drops elements before a stage, or any of its stages can end it. */
    private static boolean inPipeline(Loops method, AbstractInsnNode stage) {
        Set<AbstractInsnNode> earlier = ValueFlow.closure(
                List.of(stage),
                each -> method.flow.operand(each, 0).stream().filter(source -> Loops.calls(source, STREAM, ".*")));
        Set<AbstractInsnNode> later = ValueFlow.closure(
                List.of(stage),
                each -> method.consumerOf(each).stream()
                        .filter(next -> Loops.calls(next, STREAM, ".*")
                                && Loops.typeName(each).matches(STREAM))
                        .map(AbstractInsnNode.class::cast));
        return earlier.stream()
                        .anyMatch(each -> !each.equals(stage) && Loops.calls(each, STREAM, "filter|" + SHORT_CIRCUIT))
                || later.stream().anyMatch(each -> Loops.calls(each, STREAM, SHORT_CIRCUIT));
    }
}
