package dev.postage.report.compare.selection;

import java.util.stream.Stream;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.compare.extension.shared.Reachable;
import dev.postage.report.runs.MethodKey;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the static fields through which one test can leave the result of a changed method to another, as in a cache
 * that is filled on first use. Methods go by their {@linkplain TestReach#nameOf names}, and fields by their owner and name.
 */
final class SharedState {
    /** The types that cannot hold what a method has built. */
    private static final Pattern VALUE = Pattern.compile("\\[*[A-Z]|L.*Logger;|Ljava/(math|time|text|nio/charset)/.*"
            + "|Ljava/lang/(String|Class|Integer|Long|Double|Boolean|Character);"
            + "|Ljava/util/(Locale|Comparator|regex/.*);");

    private final Map<String, ClassNode> classes = new HashMap<>();
    private final Map<String, Set<String>> callers = new HashMap<>();
    private final Map<String, Set<String>> fieldsByMethod = new HashMap<>();

    /** The methods that assign a static field, as a setter does. */
    private final Set<String> writers = new HashSet<>();

    SharedState(List<CompiledClass> built) {
        for (CompiledClass type : built) {
            classes.put("L" + type.name().replace('.', '/') + ";", type.parse());
        }
        Set<String> shared = new HashSet<>();
        for (ClassNode type : classes.values()) {
            for (FieldNode field : type.fields) {
                if (has(field, Opcodes.ACC_STATIC) && canChange(field, new HashSet<>())) {
                    shared.add(type.name + "." + field.name);
                }
            }
        }
        for (ClassNode type : classes.values()) {
            type.methods.forEach(method -> read(type, method, shared));
        }
    }

    private static boolean has(FieldNode field, int access) {
        return (field.access & access) != 0;
    }

    private boolean canChange(FieldNode field, Set<String> seen) {
        if (has(field, Opcodes.ACC_SYNTHETIC) && has(field, Opcodes.ACC_STATIC)) {
            return false;
        }
        return !has(field, Opcodes.ACC_FINAL) || isMutable(field.desc, seen);
    }

    private boolean isMutable(String descriptor, Set<String> seen) {
        if (VALUE.matcher(descriptor).matches() || !seen.add(descriptor)) {
            return false;
        }
        ClassNode type = classes.get(descriptor);
        if (type == null || (type.access & Opcodes.ACC_INTERFACE) != 0) {
            return true;
        }
        return type.fields.stream().anyMatch(field -> !has(field, Opcodes.ACC_STATIC) && canChange(field, seen))
                || (!type.superName.matches("java/lang/(Object|Enum|Record)")
                        && isMutable("L" + type.superName + ";", seen));
    }

    private void read(ClassNode type, MethodNode method, Set<String> shared) {
        String name = nameOf(type.name, method.name, method.desc);
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction.getOpcode() == Opcodes.PUTSTATIC) {
                writers.add(name);
            }
            switch (instruction) {
                case MethodInsnNode call -> addCall(name, nameOf(call.owner, call.name, call.desc));
                case InvokeDynamicInsnNode call -> {
                    for (Object argument : call.bsmArgs) {
                        if (argument instanceof Handle target) {
                            addCall(name, nameOf(target.getOwner(), target.getName(), target.getDesc()));
                        }
                    }
                }
                case FieldInsnNode field -> ownersOf(field.owner).stream()
                        .map(owner -> owner + "." + field.name)
                        .filter(shared::contains)
                        .forEach(fieldsByMethod.computeIfAbsent(name, _ -> new HashSet<>())::add);
                default -> {}
            }
        }
    }

    /** An instruction may name a class that only inherits the field. */
    private Set<String> ownersOf(String named) {
        return Reachable.from(List.of(named), name -> {
            ClassNode type = classes.get("L" + name + ";");
            return type == null ? List.of() : Stream.concat(Stream.of(type.superName), type.interfaces.stream()).toList();
        });
    }

    private static String nameOf(String owner, String method, String descriptor) {
        return TestReach.nameOf(new MethodKey(owner.replace('/', '.'), method, descriptor));
    }

    private void addCall(String caller, String callee) {
        callers.computeIfAbsent(asCalled(callee), _ -> new HashSet<>()).add(caller);
    }

    /** A call may lead to any method of that name and descriptor, except for a constructor or a lambda. */
    private static String asCalled(String method) {
        String name = method.substring(method.indexOf('#') + 1);
        return name.startsWith("<init>") || name.startsWith("lambda$") ? method : name;
    }

    /**
     * The methods that use a static field which a changed method, or any of its callers, uses too, or that their tests assign.
     *
     * @param ran the methods that have run in the same tests as the changed ones; no other can have been a caller
     */
    Set<String> sharingWith(Set<String> changed, Set<String> ran) {
        Set<String> onStack = Reachable.from(
                changed,
                method -> callers.getOrDefault(asCalled(method), Set.of()).stream()
                        .filter(ran::contains)
                        .toList());
        Set<String> fields = new HashSet<>();
        Stream.concat(onStack.stream(), ran.stream().filter(writers::contains)).forEach(method -> fields.addAll(fieldsByMethod.getOrDefault(method, Set.of())));
        Set<String> users = new HashSet<>(fieldsByMethod.keySet());
        users.removeIf(method -> Collections.disjoint(fieldsByMethod.get(method), fields));
        return users;
    }
}
