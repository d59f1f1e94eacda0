package dev.postage.report.cost.waste;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.classes.ValueFlow;
import dev.postage.report.cost.methods.MethodCost;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** What the code shows about a call. That holds for all data, whereas the values of a run may match by chance. */
record CallInCode(ValueFlow flow, MethodInsnNode call) {
    private static final String VALUES = "Ljava/(lang/(String|Integer|Long)|(math|time)/\\w+);";

    /** The calls that a method and its lambdas make at these sites, in the order of the code. */
    static List<CallInCode> at(List<MethodNode> code, SourceSite... sites) {
        List<SourceSite> wanted =
                Stream.of(sites).map(MethodCost::lineAndCallee).toList();
        return code.stream()
                .map(ValueFlow::new)
                .flatMap(flow -> flow.where(MethodInsnNode.class::isInstance).stream()
                        .filter(each -> wanted.contains(ValueFlow.siteOf(each)))
                        .map(each -> new CallInCode(flow, (MethodInsnNode) each)))
                .toList();
    }

    /** Whether a descriptor names an array or an object that might be changed. */
    static boolean namesMutable(String descriptor) {
        return descriptor.replaceAll(VALUES, "").matches(".*[L\\[].*");
    }

    /** Whether a call always gets the values that an earlier one in its method got, and returns a value too. */
    static boolean alwaysRepeats(List<MethodNode> code, SourceSite first, SourceSite again) {
        List<CallInCode> calls = at(code, first, again);
        return first.file().equals(again.file())
                && first.callee().equals(again.callee())
                && calls.size() == 2
                && calls.get(1).repeats(calls.get(0));
    }

    private boolean repeats(CallInCode first) {
        boolean isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
        return flow.equals(first.flow)
                && !namesMutable((isStatic ? "" : "L" + call.owner + ";") + call.desc)
                && sources().size() == Type.getArgumentCount(call.desc) + (isStatic ? 0 : 1)
                && sources().equals(first.sources())
                // a jump or return may part two branches, and a static field may be input too
                && flow.code().subList(flow.indexOf(first.call), flow.indexOf(call)).stream()
                        .noneMatch(each -> each.getOpcode() >= Opcodes.GOTO && each.getOpcode() <= Opcodes.PUTSTATIC);
    }

    private List<Object> sources() {
        return flow.inputs(call)
                .map(it -> it instanceof LdcInsnNode ldc ? ldc.cst : it)
                .toList();
    }

    /** Whether the call's result goes into a field or a map, as with a cache that each test fills again. */
    boolean isStored() {
        return flow.where(user -> flow.inputs(user).anyMatch(call::equals)).stream()
                .anyMatch(user -> user.getOpcode() == Opcodes.PUTFIELD
                        || ValueFlow.siteOf(user).callee().contains("#put"));
    }

    /** Whether the call builds a pattern or a format from constants alone. A text that it searches does not matter. */
    boolean buildsFromConstants() {
        boolean ofString = call.owner.equals("java/lang/String");
        boolean searches = ofString || call.name.equals("matches");
        List<AbstractInsnNode> settings = searches
                ? List.copyOf(flow.operand(call, ofString ? 1 : 0))
                : flow.inputs(call).skip(call.name.equals("<init>") ? 1 : 0).toList();
        return settings.size() == (searches ? 1 : Type.getArgumentCount(call.desc))
                && settings.stream()
                        .allMatch(each -> each instanceof FieldInsnNode field
                                ? field.owner.equals("java/util/Locale")
                                : each.getOpcode() > Opcodes.NOP && each.getOpcode() <= Opcodes.LDC);
    }
}
