package dev.postage.report.cost.code.loops;

import dev.postage.report.cost.code.classes.MainCode;
import dev.postage.report.cost.code.classes.ValueFlow;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Follows the item of a loop down a recorded call path. */
record LoopItems(MainLoops allLoops) {
    /** Whether the loop calls each of some handlers, whose number does not grow with the data. */
    boolean dispatches(List<PathFrame> inside, PathLoop loop) {
        if (loop.item().isPresent()) {
            return callsHandler(inside.get(0), loop.item().get());
        }
        boolean byReference = allLoops.of(loop.method())
                .flow
                .inputs(loop.at())
                .anyMatch(each -> each instanceof InvokeDynamicInsnNode function
                        && function.desc.startsWith("()")
                        && function.bsmArgs.length > 1
                        && function.bsmArgs[1] instanceof Handle body
                        && body.getTag() != Opcodes.H_INVOKESTATIC
                        && allLoops.isHandler(body.getOwner(), body.isInterface()));
        return byReference
                || inside.stream().skip(1).limit(1).anyMatch(lambda -> {
                    List<AbstractInsnNode> parameters =
                            allLoops.of(lambda.method()).flow.parameters();
                    return !parameters.isEmpty() && callsHandler(lambda, parameters.get(parameters.size() - 1));
                });
    }

    private boolean callsHandler(PathFrame frame, AbstractInsnNode item) {
        ValueFlow flow = allLoops.of(frame.method()).flow;
        return frame.call().orElseThrow() instanceof MethodInsnNode call
                && call.getOpcode() != Opcodes.INVOKESTATIC
                && allLoops.isHandler(call.owner, call.itf)
                && flow.operand(call, 0).stream()
                        .flatMap(receiver ->
                                receiver.getOpcode() == Opcodes.CHECKCAST ? flow.inputs(receiver) : Stream.of(receiver))
                        .anyMatch(item::equals);
    }

    /** An association of anything else than the item is only loaded in the first turn. */
    boolean loadsForItem(List<PathFrame> inside, PathLoop loop) {
        Set<AbstractInsnNode> ofItem = loop.item().map(Set::of).orElse(Set.of());
        for (int i = loop.item().isPresent() ? 0 : 1; i < inside.size(); i++) {
            PathFrame frame = inside.get(i);
            Loops loops = allLoops.of(frame.method());
            List<AbstractInsnNode> parameters = loops.flow.parameters();
            if (i > 0) {
                ofItem = itemParameters(
                        inside.get(i - 1),
                        ofItem,
                        parameters,
                        i == 1 && loop.item().isEmpty() ? (Loops.calls(loop.at(), ".*Map", "forEach") ? 2 : 1) : 0);
            }
            if (!loops.dependsOn(loops.flow.inputs(frame.call().orElseThrow()).toList(), ofItem)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Which parameters depend on the item, given what does so in the caller.
     *
     * @param fromLoop how many of them a library's loop passes; 0 if the caller is none
     */
    private Set<AbstractInsnNode> itemParameters(
            PathFrame caller, Set<AbstractInsnNode> ofItem, List<AbstractInsnNode> parameters, int fromLoop) {
        Loops loops = allLoops.of(caller.method());
        boolean direct = caller.call()
                .flatMap(MainCode.Target::of)
                .filter(target -> allLoops.code().has(target.owner()))
                .isPresent();
        return IntStream.range(0, parameters.size())
                .filter(index -> fromLoop > 0
                        ? index >= parameters.size() - fromLoop
                        : !direct
                                || loops.dependsOn(
                                        loops.flow.operand(caller.call().orElseThrow(), index), ofItem))
                .mapToObj(parameters::get)
                .collect(Collectors.toSet());
    }
}
