package dev.postage.report.compare.selection;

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
 * that is filled on first use. Methods go by their {@linkplain TestReach#nameOf names}, and fields by their owner and
 * name.
 */
final class SharedState {
    /** The methods with which maps, collections, references and caches are filled. */
    private static final Pattern STORES =
            Pattern.compile("(put|add|offer|push|compute|merge|replace|set|compareAndSet|(get|update)And).*");

    /** These types fill themselves when they are read. */
    private static final Pattern LAZY = Pattern.compile("L.*(Supplier|Lazy|ThreadLocal|ClassValue|Cache|Initializer);");

    /** By their internal names. */
    private final Map<String, ClassNode> classes = new HashMap<>();

    private final Map<String, Set<String>> callers = new HashMap<>();
    private final Map<String, Set<Field>> staticsByMethod = new HashMap<>();
    private final Set<Field> assigned = new HashSet<>();
    private final Set<Field> filled = new HashSet<>();
    private final Set<String> ran;

    private record Field(String owner, String name, String descriptor) {}

    /** @param ran the methods that have run in the same tests as the changed ones; no other can have stored a result */
    SharedState(List<CompiledClass> built, Set<String> ran) {
        this.ran = ran;
        for (CompiledClass type : built) {
            classes.put(type.name().replace('.', '/'), type.parse());
        }
        for (ClassNode type : classes.values()) {
            type.methods.forEach(method -> read(nameOf(type.name, method.name, method.desc), method));
        }
    }

    private void read(String name, MethodNode method) {
        boolean mayStore = ran.contains(name);
        Set<Field> used = new HashSet<>();
        boolean stores = false;
        for (AbstractInsnNode instruction : method.instructions) {
            switch (instruction) {
                case MethodInsnNode call -> {
                    addCall(name, nameOf(call.owner, call.name, call.desc));
                    stores |= !classes.containsKey(call.owner)
                            && STORES.matcher(call.name).matches();
                }
                case InvokeDynamicInsnNode call -> {
                    for (Object argument : call.bsmArgs) {
                        if (argument instanceof Handle target) {
                            addCall(name, nameOf(target.getOwner(), target.getName(), target.getDesc()));
                        }
                    }
                }
                case FieldInsnNode access -> used.add(use(access, name, mayStore));
                default -> stores |= instruction.getOpcode() == Opcodes.AASTORE;
            }
        }
        if (mayStore && stores && !method.name.equals("<init>")) {
            used.stream().filter(this::isContainer).forEach(filled::add);
        }
    }

    private Field use(FieldInsnNode access, String method, boolean mayStore) {
        Field field = new Field(declarer(access), access.name, access.desc);
        int opcode = access.getOpcode();
        if ((opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC) && classes.containsKey(field.owner)) {
            staticsByMethod.computeIfAbsent(method, _ -> new HashSet<>()).add(field);
        }
        if (mayStore && (opcode == Opcodes.PUTSTATIC || (opcode == Opcodes.PUTFIELD && !method.contains("#<init>")))) {
            assigned.add(field);
        }
        return field;
    }

    /** An instruction may name a class that only inherits the field. */
    private String declarer(FieldInsnNode access) {
        for (ClassNode type = classes.get(access.owner); type != null; type = classes.get(type.superName)) {
            if (type.fields.stream().anyMatch(field -> field.name.equals(access.name))) {
                return type.name;
            }
        }
        return access.owner;
    }

    private boolean isContainer(Field field) {
        String type = field.descriptor;
        return type.endsWith(";") && !type.startsWith("Ljava/lang/") && classOf(type) == null;
    }

    /** Null unless it is a class of the project. */
    private ClassNode classOf(String descriptor) {
        return descriptor.startsWith("L") ? classes.get(descriptor.substring(1, descriptor.length() - 1)) : null;
    }

    private static String nameOf(String owner, String method, String descriptor) {
        return TestReach.nameOf(new MethodKey(owner.replace('/', '.'), method, descriptor));
    }

    private void addCall(String caller, String callee) {
        if (ran.contains(caller)) {
            callers.computeIfAbsent(asCalled(callee), _ -> new HashSet<>()).add(caller);
        }
    }

    /** A call may lead to any method of that name and descriptor, except for a constructor or a lambda. */
    private static String asCalled(String method) {
        String name = method.substring(method.indexOf('#') + 1);
        return name.startsWith("<init>") || name.startsWith("lambda$") ? method : name;
    }

    /**
     * The methods that use a static field which those tests assign, or whose contents they change while a changed
     * method or one of its callers uses it.
     */
    Set<String> sharingWith(Set<String> changed) {
        Set<Field> shared = new HashSet<>(assigned);
        for (String method : Reachable.from(changed, each -> callers.getOrDefault(asCalled(each), Set.of()))) {
            staticsByMethod.getOrDefault(method, Set.of()).stream()
                    .filter(field -> changes(field, new HashSet<>()))
                    .forEach(shared::add);
        }
        Set<String> users = new HashSet<>(staticsByMethod.keySet());
        users.removeIf(method -> Collections.disjoint(staticsByMethod.get(method), shared));
        return users;
    }

    /** Whether those tests change a field, or a field of the project's object that it holds. */
    private boolean changes(Field field, Set<Field> seen) {
        if (assigned.contains(field)
                || filled.contains(field)
                || LAZY.matcher(field.descriptor).matches()) {
            return true;
        }
        ClassNode type = seen.add(field) ? classOf(field.descriptor) : null;
        for (; type != null; type = classes.get(type.superName)) {
            for (FieldNode member : type.fields) {
                if ((member.access & Opcodes.ACC_STATIC) == 0
                        && changes(new Field(type.name, member.name, member.desc), seen)) {
                    return true;
                }
            }
        }
        return false;
    }
}
