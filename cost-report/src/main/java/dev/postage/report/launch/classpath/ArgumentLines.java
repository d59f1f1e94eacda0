package dev.postage.report.launch.classpath;

import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Finds the lines that compute the arguments of a call, which may be spread over several. Not thread-safe. */
public final class ArgumentLines {
    private final ClassFiles classes;
    private final Map<String, List<MethodNode>> methods = new HashMap<>();

    public ArgumentLines(ClassFiles classes) {
        this.classes = classes;
    }

    /** The line itself, the rest of its statement, and the lines that set a variable which nothing else reads. */
    public Set<Integer> of(MethodKey method, int line) {
        Set<Integer> lines = new TreeSet<>(Set.of(line));
        methods
                .computeIfAbsent(
                        method.className(),
                        name -> classes.find(name)
                                .map(file -> FieldWriters.parse(file).methods)
                                .orElse(List.of()))
                .stream()
                .filter(each -> method.equals(MethodKey.normalised(method.className(), each.name, each.desc)))
                .flatMap(each -> statement(each, line).stream())
                .forEach(instruction -> {
                    lines.add(lineOf(instruction));
                    onlyStore(instruction).map(ArgumentLines::lineOf).ifPresent(lines::add);
                });
        return lines;
    }

    /** The compiler returns to a statement's first line for its outermost call, which for a logger returns nothing. */
    private static List<AbstractInsnNode> statement(MethodNode method, int line) {
        List<AbstractInsnNode> statement = new ArrayList<>();
        for (AbstractInsnNode each : method.instructions) {
            if (!statement.isEmpty() || (each instanceof LineNumberNode start && start.line == line)) {
                statement.add(each);
                if (each instanceof MethodInsnNode call
                        && call.desc.endsWith("V")
                        && !call.name.equals("<init>")
                        && lineOf(call) == line) {
                    return statement;
                }
            }
        }
        return List.of();
    }

    /** If the instruction is the only one to load a value from a variable, the instruction that stored it there. */
    private static Optional<AbstractInsnNode> onlyStore(AbstractInsnNode load) {
        return load.getOpcode() != Opcodes.ALOAD
                        || otherUse((VarInsnNode) load, AbstractInsnNode::getNext)
                                .filter(next -> next.getOpcode() == Opcodes.ALOAD)
                                .isPresent()
                ? Optional.empty()
                : otherUse((VarInsnNode) load, AbstractInsnNode::getPrevious)
                        .filter(previous -> previous.getOpcode() == Opcodes.ASTORE);
    }

    private static Optional<AbstractInsnNode> otherUse(VarInsnNode use, UnaryOperator<AbstractInsnNode> direction) {
        return Stream.iterate(direction.apply(use), Objects::nonNull, direction)
                .filter(each -> each instanceof VarInsnNode other && other.var == use.var)
                .findFirst();
    }

    private static int lineOf(AbstractInsnNode instruction) {
        return Stream.iterate(instruction, Objects::nonNull, AbstractInsnNode::getPrevious)
                .filter(LineNumberNode.class::isInstance)
                .findFirst()
                .map(start -> ((LineNumberNode) start).line)
                .orElse(0);
    }
}
