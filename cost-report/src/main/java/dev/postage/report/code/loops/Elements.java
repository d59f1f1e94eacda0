package dev.postage.report.code.loops;

import dev.postage.report.code.classes.ValueFlow;
import java.util.Comparator;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Finds out where the elements of a collection, array or stream come from.
 *
 * @param givesConstants whether a field or a method of the project only ever gives constants
 */
record Elements(ValueFlow flow, Predicate<AbstractInsnNode> givesConstants) {
    private static final String COLLECTIONS = "java/util/.*|java/lang/Iterable|kotlin/.*|com/google/common/collect/.*";
    private static final String LITERAL = "of|ofNullable|ofEntries|singleton.*|(list|set|sequence)Of.*";

    /** The methods whose result has other elements than their first operand. */
    private static final String NO_VIEW = "get.*|next|poll|remove|orElse.*|compute.*|concat|plus|flatten|first|last";

    /** A consumer's batch of messages and a selector's channels are not the items of one message. */
    private static final String MESSAGES = ".*/(ConsumerRecords|Selector)";

    /** The origin of elements. A value that can have several has the last of them. */
    enum Origin {
        /** The elements are written out in the code, or there is at most one. */
        CONSTANTS,
        /** A range, whose numbers may be those of pages. */
        COUNTER,

        DATA
    }

    /**
     * The origin of a value, given what may have produced it.
     *
     * @param flattened whether the elements are those after any {@code flatMap}
     */
    Origin originOf(Set<AbstractInsnNode> sources, boolean flattened) {
        return rootsOf(sources, flattened)
                .map(this::origin)
                .max(Comparator.naturalOrder())
                .orElse(Origin.DATA);
    }

    /** What has produced the elements, before any iterator, stream or copy. */
    Stream<AbstractInsnNode> rootsOf(Set<AbstractInsnNode> sources, boolean flattened) {
        return ValueFlow.closure(
                        sources, value -> isView(value, flattened) ? flow.operand(value, 0).stream() : Stream.empty())
                .stream()
                .filter(value -> !isView(value, flattened));
    }

    private boolean isView(AbstractInsnNode value, boolean flattened) {
        return value.getOpcode() == Opcodes.CHECKCAST
                || (value instanceof MethodInsnNode call
                        && call.owner.matches(COLLECTIONS)
                        && origin(call) == Origin.DATA
                        && !call.name.matches(NO_VIEW)
                        && !(flattened && call.name.matches("flatMap.*|mapMulti.*"))
                        && !flow.operand(call, 0).isEmpty());
    }

    private Origin origin(AbstractInsnNode value) {
        if (value instanceof FieldInsnNode field) {
            boolean named = field.getOpcode() == Opcodes.GETSTATIC && field.name.matches("[A-Z_\\d]+");
            return named || givesConstants.test(field) ? Origin.CONSTANTS : Origin.DATA;
        } else if (Loops.calls(value, COLLECTIONS, "range(Closed)?|iterate|generate.*|until")) {
            return Origin.COUNTER;
        } else if (value instanceof MethodInsnNode call) {
            return isConstant(call) || givesConstants.test(call) ? Origin.CONSTANTS : Origin.DATA;
        } else if (value instanceof TypeInsnNode type && type.desc.startsWith("kotlin/ranges/")) {
            return Origin.COUNTER;
        }
        boolean array = value.getOpcode() == Opcodes.ANEWARRAY || value.getOpcode() == Opcodes.NEWARRAY;
        return array && flow.inputs(value).allMatch(Elements::isNumber) ? Origin.CONSTANTS : Origin.DATA;
    }

    private static boolean isConstant(MethodInsnNode call) {
        boolean isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
        return (isStatic && call.name.matches("values|getEntries") && call.desc.startsWith("()"))
                || (isStatic
                        && call.owner.matches(COLLECTIONS)
                        && call.name.matches(LITERAL)
                        && !call.desc.startsWith("(["))
                || call.owner.equals("java/util/EnumSet")
                || (call.owner.equals("java/util/Optional") && call.name.equals("stream"))
                || call.owner.matches(MESSAGES)
                || call.desc.matches(MESSAGES + ";");
    }

    private static boolean isNumber(AbstractInsnNode value) {
        return value.getOpcode() >= Opcodes.ICONST_0 && value.getOpcode() <= Opcodes.LDC;
    }
}
