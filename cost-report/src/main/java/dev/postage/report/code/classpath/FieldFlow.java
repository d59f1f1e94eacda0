package dev.postage.report.code.classpath;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;

/** Follows the value of one field through a method, along with everything that the method gets from that value. */
final class FieldFlow extends BasicInterpreter {
    private static final BasicValue FOLLOWED = new BasicValue(Type.getObjectType("followed"));

    /** Methods that store an argument. A cache's {@code get} does so if it also takes a loader. */
    private static final Pattern ADDS = Pattern.compile(
            "(add|put|offer|push|append|insert|enqueue|compute|merge|set|write|print|register|subscribe|then|when|submit|execute|schedule|update|accumulate|compareAndSet|\\$plus\\$eq).*|get\\(.+(Function|Callable);\\).*");

    private final Predicate<AbstractInsnNode> namesField;
    private final Set<AbstractInsnNode> additions = new LinkedHashSet<>();
    private boolean returned;

    private FieldFlow(Predicate<AbstractInsnNode> namesField) {
        super(Opcodes.ASM9);
        this.namesField = namesField;
    }

    /** @param namesField whether an instruction accesses the field or calls its getter */
    static FieldFlow through(String owner, MethodNode method, Predicate<AbstractInsnNode> namesField) {
        FieldFlow flow = new FieldFlow(namesField);
        try {
            if (Stream.of(method.instructions.toArray()).anyMatch(namesField)) {
                new Analyzer<>(flow).analyze(owner, method);
            }
            return flow;
        } catch (AnalyzerException _) {
            return new FieldFlow(namesField);
        }
    }

    /** The instructions that store something in the value. */
    Set<AbstractInsnNode> additions() {
        return additions;
    }

    /** Whether the method returns the value or a part of it. */
    boolean isGetter() {
        return returned;
    }

    @Override
    public BasicValue newOperation(AbstractInsnNode instruction) throws AnalyzerException {
        return result(super.newOperation(instruction), namesField.test(instruction));
    }

    @Override
    public BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue value) throws AnalyzerException {
        returned |= instruction.getOpcode() == ARETURN && FOLLOWED.equals(value);
        return result(super.unaryOperation(instruction, value), FOLLOWED.equals(value) || namesField.test(instruction));
    }

    @Override
    public BasicValue binaryOperation(AbstractInsnNode instruction, BasicValue target, BasicValue other)
            throws AnalyzerException {
        if (instruction.getOpcode() == PUTFIELD && FOLLOWED.equals(target) && other.isReference()) {
            additions.add(instruction);
        }
        return result(super.binaryOperation(instruction, target, other), FOLLOWED.equals(target));
    }

    @Override
    public BasicValue ternaryOperation(
            AbstractInsnNode instruction, BasicValue array, BasicValue index, BasicValue element)
            throws AnalyzerException {
        if (FOLLOWED.equals(array)) {
            additions.add(instruction);
        }
        return super.ternaryOperation(instruction, array, index, element);
    }

    @Override
    public BasicValue naryOperation(AbstractInsnNode instruction, List<? extends BasicValue> values)
            throws AnalyzerException {
        boolean onValue = !values.isEmpty() && FOLLOWED.equals(values.getFirst());
        if (onValue
                && values.size() > 1
                && instruction instanceof MethodInsnNode call
                && ADDS.matcher(call.name + call.desc).matches()) {
            additions.add(instruction);
        }
        return result(super.naryOperation(instruction, values), onValue || namesField.test(instruction));
    }

    @Override
    public BasicValue merge(BasicValue one, BasicValue other) {
        return FOLLOWED.equals(one) || FOLLOWED.equals(other) ? FOLLOWED : super.merge(one, other);
    }

    /** ASM uses null for an instruction without a result. */
    private static BasicValue result(BasicValue plain, boolean followed) {
        return followed && plain != null && plain.isReference() ? FOLLOWED : plain;
    }
}
