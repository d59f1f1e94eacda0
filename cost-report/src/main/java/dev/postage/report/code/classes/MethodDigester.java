package dev.postage.report.code.classes;

import dev.postage.agent.library.InlinedLines;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Digests one method, ignoring line numbers and the order of the constant pool. The digests of its lines also ignore local
 * variables and jump targets, which an edit in one line shifts in all the others.
 */
public final class MethodDigester extends MethodVisitor {
    /** A new call of one of these explains no growth. */
    private static final Set<String> TRIVIAL = Set.of(
            "java/lang/Math#min",
            "java/lang/Math#max",
            "java/lang/Math#abs",
            "java/util/Objects#requireNonNull",
            "java/lang/String#length",
            "java/lang/String#isEmpty");

    private final MethodKey key;
    private final Digest whole = new Digest();
    private final SortedMap<Integer, LineDigest> lines = new TreeMap<>();
    private final Map<Label, Integer> positions = new HashMap<>();
    private final List<Label> targets = new ArrayList<>();
    private final Set<String> staticsRead = new HashSet<>();
    private final Set<String> classesUsed = new HashSet<>();
    private final ExpectedExceptions expected = new ExpectedExceptions();
    private int line;
    private int instructions;

    private record LineDigest(Digest digest, Set<String> calls) {}

    /** Prepares to visit a method with these access flags. */
    public MethodDigester(MethodKey key, int access) {
        super(Opcodes.ASM9);
        this.key = key;
        whole.name(key.descriptor()).add(access & (Opcodes.ACC_STATIC | Opcodes.ACC_SYNCHRONIZED));
    }

    /** To be called once, after the method has been visited. */
    public MethodCode result(InlinedLines source, boolean ofTests) {
        targets.forEach(target -> whole.add(positions.getOrDefault(target, -1)));
        List<MethodCode.SourceLine> digested = new ArrayList<>();
        lines.forEach((number, each) -> digested.add(new MethodCode.SourceLine(
                source.sourceFile(number).equals(source.ownFile()) ? source.sourceLine(number) : 0,
                each.digest().token().intern(),
                compact(each.calls()))));
        return new MethodCode(
                key,
                new MethodCode.Source(source.ownFile(), ofTests),
                whole.hex().intern(),
                List.copyOf(digested),
                new MethodCode.Traits(compact(staticsRead), compact(classesUsed), expected.found()),
                Optional.empty());
    }

    /**
     * Saves memory for sets with at most one name. Most of these sets are tiny, and a large project has a million.
     * Larger ones must keep their order.
     */
    private static Set<String> compact(Set<String> names) {
        return switch (names.size()) {
            case 0 -> Set.of();
            case 1 -> Set.of(names.iterator().next().intern());
            default -> names;
        };
    }

    private LineDigest instruction(int opcode, Digest operands) {
        instructions++;
        whole.add(opcode).add(operands);
        LineDigest current = lines.computeIfAbsent(line, _ -> new LineDigest(new Digest(), new LinkedHashSet<>()));
        current.digest().add(opcode).add(operands);
        return current;
    }

    /** The token that a call of this method has in its own class. */
    public static String tokenOfCall(MethodKey method) {
        return callee(method.className().replace('.', '/'), method.name(), method.descriptor())
                .token();
    }

    /** The token of an allocation of the class with this binary name. */
    public static String tokenOfAllocation(String className) {
        return new Digest().name(className.replace('.', '/')).token();
    }

    private static Digest callee(String owner, String name, String descriptor) {
        return new Digest().name(owner).name(name).name(descriptor);
    }

    private void call(int opcode, Digest callee) {
        instruction(opcode, callee).calls().add(callee.token());
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        return expected.inAnnotation(descriptor, AnnotationDigest.of(whole, descriptor, visible));
    }

    @Override
    public void visitLineNumber(int number, Label start) {
        line = number;
    }

    @Override
    public void visitLabel(Label label) {
        positions.put(label, instructions);
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
        targets.addAll(List.of(start, end, handler));
        whole.name(String.valueOf(type));
    }

    @Override
    public void visitInsn(int opcode) {
        instruction(opcode, new Digest());
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        if (opcode == Opcodes.NEWARRAY) {
            call(opcode, new Digest().add(operand));
        } else {
            instruction(opcode, new Digest().add(operand));
        }
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        instruction(opcode, new Digest());
        whole.add(variable);
    }

    @Override
    public void visitIincInsn(int variable, int increment) {
        instruction(Opcodes.IINC, new Digest().add(increment));
        whole.add(variable);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        classesUsed.add(type.replace('/', '.'));
        if (opcode == Opcodes.NEW || opcode == Opcodes.ANEWARRAY) {
            call(opcode, new Digest().name(type));
        } else {
            instruction(opcode, new Digest().name(type));
        }
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        call(Opcodes.MULTIANEWARRAY, new Digest().name(descriptor).add(dimensions));
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        instruction(opcode, new Digest().name(owner).name(name).name(descriptor));
        classesUsed.add(owner.replace('/', '.'));
        if (opcode == Opcodes.GETSTATIC) {
            staticsRead.add(owner.replace('/', '.'));
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        Digest callee = callee(owner, name, descriptor);
        classesUsed.add(owner.replace('/', '.'));
        expected.calls(owner, name);
        if (TRIVIAL.contains(owner + "#" + name)) {
            instruction(opcode, callee);
        } else {
            call(opcode, callee);
        }
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        call(Opcodes.INVOKEDYNAMIC, new Digest().name(name).name(descriptor).name(bootstrap.getName()));
        // the text of a string concatenation is among these, and rewording it is not a new call
        lines.get(line).digest().name(Arrays.toString(arguments));
        whole.name(Arrays.toString(arguments));
    }

    @Override
    public void visitLdcInsn(Object value) {
        if (value instanceof Type literal && literal.getSort() == Type.OBJECT) {
            classesUsed.add(literal.getClassName());
        }
        Digest type =
                new Digest().text(value instanceof Number ? value.getClass().getName() : "");
        instruction(Opcodes.LDC, value instanceof String text ? type.text(text) : type.name(value.toString()));
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        instruction(opcode, new Digest());
        targets.add(label);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... labels) {
        instruction(Opcodes.TABLESWITCH, new Digest().add(min).add(max));
        targets.add(otherwise);
        targets.addAll(List.of(labels));
    }

    @Override
    public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] labels) {
        instruction(Opcodes.LOOKUPSWITCH, new Digest().text(Arrays.toString(keys)));
        targets.add(otherwise);
        targets.addAll(List.of(labels));
    }
}
