package dev.postage.report.cost.code;

import dev.postage.agent.library.LambdaOwners;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the methods that fill a static field on first use, which is one-time work outside any static initialiser. */
public final class LazyInitialisers {

    /** How many instructions may lie between reading a field and testing it. */
    private static final int MAX_GAP = 3;

    private final Map<String, Set<String>> callees = new HashMap<>();
    private final Set<String> guarded = new HashSet<>();
    private final Map<String, Set<String>> writtenFields = new HashMap<>();
    private final Set<String> testedFields = new HashSet<>();

    /** Reads the project's classes. Methods go by their {@code package.Class#method}. */
    public LazyInitialisers(List<CompiledClass> classes) {
        for (CompiledClass type : classes) {
            LambdaOwners owners = new LambdaOwners(type.bytes());
            for (MethodNode method : type.parse().methods) {
                String owner = owners.of(method.name, method.desc).split("\\.", 2)[0];
                add(SourceNames.stable(type.name()) + "#" + owner, method);
            }
        }
    }

    private void add(String name, MethodNode method) {
        Set<String> tested = new HashSet<>();
        for (AbstractInsnNode each : method.instructions) {
            if (each instanceof MethodInsnNode call) {
                callees.computeIfAbsent(name, any -> new HashSet<>())
                        .add(SourceNames.stable(call.owner.replace('/', '.')) + "#" + call.name);
            } else if (each instanceof FieldInsnNode field && "L[Z".indexOf(field.desc.charAt(0)) >= 0) {
                String qualified = field.owner + "." + field.name;
                if (field.getOpcode() == Opcodes.GETSTATIC && isTested(field)) {
                    tested.add(qualified);
                } else if (field.getOpcode() == Opcodes.PUTSTATIC && tested.contains(qualified)) {
                    guarded.add(name);
                } else if (field.getOpcode() == Opcodes.PUTSTATIC) {
                    writtenFields.computeIfAbsent(name, any -> new HashSet<>()).add(qualified);
                }
            }
        }
        testedFields.addAll(tested);
    }

    private static boolean isTested(AbstractInsnNode read) {
        return Stream.iterate(read.getNext(), Objects::nonNull, AbstractInsnNode::getNext)
                .filter(each -> each.getOpcode() >= 0)
                .limit(MAX_GAP)
                .anyMatch(each -> Set.of(Opcodes.IFNULL, Opcodes.IFNONNULL, Opcodes.IFEQ, Opcodes.IFNE)
                        .contains(each.getOpcode()));
    }

    /** Whether a method sets a static field after testing it. */
    public boolean setsIfMissing(String method) {
        return guarded.contains(method);
    }

    /** Whether it sets one that another method tests, which may be its caller. */
    public boolean sets(String method) {
        return writtenFields.getOrDefault(method, Set.of()).stream().anyMatch(testedFields::contains);
    }

    /** The method and all that it calls, directly or not, as far as their names tell. */
    public Set<String> reachedFrom(String method) {
        Set<String> reached = new HashSet<>(Set.of(method));
        for (Deque<String> open = new ArrayDeque<>(reached); !open.isEmpty(); ) {
            callees.getOrDefault(open.remove(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(open::add);
        }
        return reached;
    }
}
