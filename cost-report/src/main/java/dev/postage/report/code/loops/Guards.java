package dev.postage.report.code.loops;

import dev.postage.report.code.classes.ValueFlow;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;

/**
 * The conditions before a call.
 *
 * @param start the position of the innermost loop around it; 0 if there is none
 */
record Guards(ValueFlow flow, AbstractInsnNode call, int start) {
    /** Whether the call is only made to fill a variable once, or when a batch is full. */
    boolean makeOccasional() {
        return before(call)
                .filter(each ->
                        each instanceof JumpInsnNode && flow.paths().decides(flow.indexOf(each), flow.indexOf(call)))
                .anyMatch(jump -> testsWhatItFills(jump) || testsRemainder(jump) || waitsForBatch(jump));
    }

    private boolean testsWhatItFills(AbstractInsnNode jump) {
        if (!Set.of(Opcodes.IFNULL, Opcodes.IFNONNULL, Opcodes.IFEQ, Opcodes.IFNE)
                .contains(jump.getOpcode())) {
            return false;
        }
        Set<AbstractInsnNode> tested = flow.operand(jump, 0);
        boolean local = start > 0
                && tested.stream()
                        .anyMatch(value -> value.getOpcode() == Opcodes.ACONST_NULL && flow.indexOf(value) < start)
                && tested.stream().anyMatch(value -> flow.indexOf(value) >= flow.indexOf(call));
        boolean empty = tested.stream()
                .filter(value -> Loops.calls(value, "java/util/.*", "isEmpty"))
                .map(value -> flow.operand(value, 0))
                .anyMatch(cache -> cache.stream().allMatch(this::isShared)
                        && from(call).anyMatch(each -> callsOn(each, "(add|put)(All)?", cache)));
        return local || empty || tested.stream().anyMatch(value -> isShared(value) && isAssignedAfter(jump, value));
    }

    /**
     * Whether a value is a static field or a field of {@code this}. A field of any other object than {@code this} may
     * be the item's.
     */
    private boolean isShared(AbstractInsnNode value) {
        return value.getOpcode() == Opcodes.GETSTATIC
                || (value.getOpcode() == Opcodes.GETFIELD
                        && flow.inputs(value)
                                .allMatch(owner -> owner.getOpcode() == Opcodes.NOP && !ValueFlow.isArgument(owner)));
    }

    private boolean isAssignedAfter(AbstractInsnNode jump, AbstractInsnNode field) {
        return from(jump)
                .anyMatch(each -> (each.getOpcode() == Opcodes.PUTFIELD || each.getOpcode() == Opcodes.PUTSTATIC)
                        && isSame(each, field));
    }

    /** Whether a condition tests a remainder, as in {@code i % 100 == 0}. */
    private boolean testsRemainder(AbstractInsnNode jump) {
        return flow.inputs(jump)
                .filter(value -> value.getOpcode() == Opcodes.IREM)
                .flatMap(remainder -> flow.operand(remainder, 0).stream())
                .flatMap(value -> value.getOpcode() == Opcodes.IADD ? flow.inputs(value) : Stream.of(value))
                .anyMatch(value -> value.getOpcode() == Opcodes.IINC || Loops.calls(value, "java/util/.*", "size"));
    }

    /**
     * Whether a condition waits for a batch to fill. A batch is filled before the condition, and then emptied or passed
     * on.
     */
    private boolean waitsForBatch(AbstractInsnNode jump) {
        return before(jump)
                .filter(each -> Loops.calls(each, "java/util/.*", "add|put|offer") && isInSameLoops(each))
                .map(add -> flow.operand(add, 0))
                .anyMatch(batch -> isEmptied(batch) || (testsSize(jump, batch) && isPassedOn(batch)));
    }

    private boolean isInSameLoops(AbstractInsnNode each) {
        return flow.paths().loops().stream()
                .allMatch(body -> body.contains(flow.indexOf(each)) == body.contains(flow.indexOf(call)));
    }

    private boolean isEmptied(Set<AbstractInsnNode> batch) {
        return from(call)
                .anyMatch(each ->
                        (each.getOpcode() == Opcodes.NEW && batch.contains(each)) || callsOn(each, "clear", batch));
    }

    private boolean testsSize(AbstractInsnNode jump, Set<AbstractInsnNode> batch) {
        return flow.inputs(jump).anyMatch(value -> callsOn(value, "size", batch));
    }

    private boolean isPassedOn(Set<AbstractInsnNode> batch) {
        return batch.stream().anyMatch(this::isShared) || flow.inputs(call).anyMatch(batch::contains);
    }

    private boolean callsOn(AbstractInsnNode user, String method, Set<AbstractInsnNode> batch) {
        return Loops.calls(user, "java/util/.*", method)
                && flow.operand(user, 0).stream().anyMatch(one -> batch.stream().anyMatch(other -> isSame(one, other)));
    }

    private Stream<AbstractInsnNode> from(AbstractInsnNode first) {
        return flow.code().stream().skip(flow.indexOf(first));
    }

    private Stream<AbstractInsnNode> before(AbstractInsnNode end) {
        return flow.code().subList(start, Math.max(start, flow.indexOf(end))).stream();
    }

    private static boolean isSame(AbstractInsnNode one, AbstractInsnNode other) {
        return one.equals(other)
                || (one instanceof FieldInsnNode first
                        && other instanceof FieldInsnNode second
                        && first.name.equals(second.name));
    }
}
