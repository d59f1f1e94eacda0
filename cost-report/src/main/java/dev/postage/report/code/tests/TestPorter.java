package dev.postage.report.code.tests;

import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.classes.ClassIndex;
import dev.postage.report.code.classes.ClassNames;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.runs.MethodKey;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Prepares the compiled tests of the base to run on today's main code. It links calls to the methods that were renamed,
 * or whose types were widened, and leaves only the {@link AllowedTests}.
 *
 * @param executed the methods that today's tests ran. No other is called on a guess
 * @param classPath reads a class of the module's test class path by its internal name
 */
public record TestPorter(Edits edits, Set<MethodKey> executed, Function<String, Optional<byte[]>> classPath) {
    /**
     * The new content of each of a module's test classes that needs any, by its binary name.
     *
     * @param tested false if the module's own tests do not run, although others may use its classes
     */
    public Map<String, byte[]> port(List<CompiledClass> tests, AllowedTests allowed, boolean tested) {
        Map<String, ClassNode> classes = new TreeMap<>();
        tests.forEach(type -> classes.put(type.name(), linked(type)));
        TestFrameworks frameworks = new TestFrameworks(ClassIndex.of(classes.values(), classPath));
        if (tested) {
            allowed.enforce(classes.values(), frameworks);
        } else {
            allowed.guard(classes.values(), frameworks);
        }
        Map<String, byte[]> ported = new HashMap<>();
        for (CompiledClass type : tests) {
            byte[] bytes = bytesOf(classes.get(type.name()));
            if (!Arrays.equals(bytes, bytesOf(new ClassNames(Map.of()).parse(type, 0)))) {
                ported.put(type.name(), bytes);
            }
        }
        return ported;
    }

    private static byte[] bytesOf(ClassNode type) {
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }

    private ClassNode linked(CompiledClass type) {
        ClassNames oldNames = edits.renames().newNames().reversed();
        ClassNode node = edits.renames().newNames().parse(type, 0);
        for (MethodNode method : node.methods) {
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof MethodInsnNode call) {
                    String owner = oldNames.of(call.owner.replace('/', '.'));
                    MethodKey old = new MethodKey(owner, call.name, oldNames.inDescriptor(call.desc));
                    link(call, edits.renames().of(old));
                }
            }
        }
        return node;
    }

    /** If the types do not fit after all, the JVM rejects the call, and the test has no result. */
    private void link(MethodInsnNode call, MethodKey renamed) {
        List<MethodKey> similar = edits.declaredIn(renamed.className())
                .filter(key -> key.name().equals(renamed.name()) && shape(key).equals(shape(renamed)))
                .toList();
        MethodKey target =
                similar.size() == 1 && edits.had(renamed) && edits.methods().containsKey(similar.getFirst())
                        ? similar.getFirst()
                        : edits.replacement(renamed).filter(executed::contains).orElse(renamed);
        call.name = target.name();
        call.desc = target.descriptor();
        if (call.getOpcode() == Opcodes.INVOKESTATIC) {
            call.owner = target.className().replace('.', '/');
        }
    }

    private static String shape(MethodKey method) {
        return method.descriptor().replaceAll("L[^;]+;", "L");
    }
}
