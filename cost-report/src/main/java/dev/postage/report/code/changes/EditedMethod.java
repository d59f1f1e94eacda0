package dev.postage.report.code.changes;

import dev.postage.report.code.classes.ValueFlow;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A new or changed method together with its lambdas.
 *
 * @param lines the numbers of its lines that have code
 * @param changedLines the lines whose code is new in its class
 * @param kept the callees whose result it stores or returns
 * @param code its instructions and those of its lambdas
 * @param onlyInserts whether it has kept all its lines, and the new ones assign nothing
 */
public record EditedMethod(
        CodeChange change,
        NavigableSet<Integer> lines,
        NavigableSet<Integer> changedLines,
        Set<String> kept,
        List<MethodNode> code,
        boolean onlyInserts) {
    /** Its {@linkplain SourceNames stable} name. */
    public MethodKey key() {
        return SourceNames.stable(change.key());
    }

    /** Its first changed line that allocates an array. */
    public Optional<Integer> lineWithNewArray() {
        return changedLineWith(each -> Set.of(Opcodes.NEWARRAY, Opcodes.ANEWARRAY, Opcodes.MULTIANEWARRAY)
                .contains(each.getOpcode()));
    }

    /** Its first changed line with a condition or a loop. */
    public Optional<Integer> branchingLine() {
        return changedLineWith(each -> each instanceof JumpInsnNode);
    }

    /** Its first changed line on which a loop begins. */
    public Optional<Integer> loopLine() {
        Set<AbstractInsnNode> heads = new HashSet<>();
        code.forEach(method -> method.instructions.forEach(each -> {
            if (ValueFlow.jumpsBack(method, each)) {
                AbstractInsnNode head = ((JumpInsnNode) each).label;
                while (head.getOpcode() < 0) {
                    head = head.getNext();
                }
                heads.add(head);
            }
        }));
        return changedLineWith(heads::contains);
    }

    /** Whether a changed line assigns a field. */
    public boolean assignsFieldAt(int line) {
        return changedLineWith(each -> (each.getOpcode() == Opcodes.PUTFIELD || each.getOpcode() == Opcodes.PUTSTATIC)
                        && ValueFlow.siteOf(each).line() == line)
                .isPresent();
    }

    /** Its first changed line that enters a monitor. */
    public Optional<Integer> lockingLine() {
        return changedLineWith(each -> each.getOpcode() == Opcodes.MONITORENTER);
    }

    /** Its first changed line that calls a method. */
    public Optional<Integer> callingLine() {
        return changedLineWith(each -> each instanceof MethodInsnNode);
    }

    private Optional<Integer> changedLineWith(Predicate<AbstractInsnNode> wanted) {
        return code.stream()
                .flatMap(method -> Stream.of(method.instructions.toArray()))
                .filter(wanted)
                .map(each -> ValueFlow.siteOf(each).line())
                .filter(changedLines::contains)
                .min(Comparator.naturalOrder());
    }

    /** Whether a line of a class is one of its changed lines. */
    public boolean hasChanged(String className, int line) {
        return changedLines.contains(line) && SourceNames.stable(className).equals(key().className());
    }
}
