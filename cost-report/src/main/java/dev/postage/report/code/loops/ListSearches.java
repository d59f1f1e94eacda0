package dev.postage.report.code.loops;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.classes.ValueFlow;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Finds the calls that search one list for each element of a collection or loop. */
public final class ListSearches {
    private static final String LIST = "(.*L)?java/util/(\\w*List|Vector|concurrent/CopyOnWriteArrayList);?";

    private ListSearches() {}

    /** The line and callee of each search in a method. */
    public static Stream<SourceSite> findIn(MethodNode method) {
        ValueFlow flow = new ValueFlow(method);
        // a list that comes out of a map is only cast to Collection
        boolean nested = method.signature != null && method.signature.matches(".*<[^>]*/List<.*");
        Predicate<AbstractInsnNode> list = value -> typeOf(value).matches(LIST)
                || (nested
                        && value.getOpcode() == Opcodes.CHECKCAST
                        && typeOf(value).endsWith("/Collection"));
        return flow.where(each -> each instanceof MethodInsnNode call && searches(call, flow, list)).stream()
                .map(ValueFlow::siteOf);
    }

    private static boolean searches(MethodInsnNode call, ValueFlow flow, Predicate<AbstractInsnNode> list) {
        boolean repeats = switch (call.owner.startsWith("java/util/") ? call.name : "") {
            case "removeAll", "retainAll" -> flow.operand(call, 1).stream().anyMatch(list);
            case "contains", "indexOf" -> call.owner.matches(LIST) && repeatsOnOneList(call, flow);
            default -> false;
        };
        return repeats && flow.inputs(call).noneMatch(ListSearches::isConstant);
    }

    /**
     * Whether a loop repeats a call on the same list. The list must come from outside the loop. That leaves out fields,
     * which mostly hold a few settings.
     */
    private static boolean repeatsOnOneList(MethodInsnNode call, ValueFlow flow) {
        return flow.loopsAround(call).anyMatch(loop -> loop.stream().noneMatch(flow.operand(call, 0)::contains));
    }

    private static String typeOf(AbstractInsnNode value) {
        String other = value instanceof TypeInsnNode type ? type.desc : "";
        return value instanceof MethodInsnNode call ? call.desc : value instanceof FieldInsnNode get ? get.desc : other;
    }

    /** Whether a list is constant. A list whose elements are written out does not grow with the input. */
    private static boolean isConstant(AbstractInsnNode value) {
        return (value instanceof FieldInsnNode field && field.name.matches("[A-Z_\\d]+"))
                || (value instanceof MethodInsnNode call && call.name.matches("of|asList|singleton.*"));
    }
}
