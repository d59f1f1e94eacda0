package dev.postage.report.cost.code;

import dev.postage.report.runs.MethodKey;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Prepares the compiled tests of the base to run on today's main code. It removes the tests that today's build did not
 * run from their class files, since not every build tool can exclude one. It also links calls to the methods that were
 * renamed, or whose types were widened.
 */
public final class TestPorter {
    private static final Pattern TEST_ANNOTATION =
            Pattern.compile(".*/(?!Before|After)\\w*(Test(Factory|Template)?|Theory|FeatureMetadata);"
                    + "|.*/jqwik/api/(Property|Example);");

    private final Edits edits;
    private final Set<MethodKey> executed;
    private final Map<String, ClassNode> classes = new TreeMap<>();

    private TestPorter(Edits edits, Set<MethodKey> executed) {
        this.edits = edits;
        this.executed = executed;
    }

    /**
     * The new content of each class that needs any, by its binary name.
     *
     * @param executed the methods that today's tests ran. No other is called on a guess
     * @param kept the base's tests that may run, as {@code package.Class.method}
     * @param gone its other tests, as far as they are known
     */
    public static Map<String, byte[]> port(
            List<CompiledClass> tests, Edits edits, Set<MethodKey> executed, Set<String> kept, Set<String> gone) {
        TestPorter porter = new TestPorter(edits, executed);
        tests.forEach(porter::link);
        porter.removeTests(kept, gone);
        Map<String, byte[]> ported = new HashMap<>();
        for (CompiledClass type : tests) {
            byte[] bytes = bytesOf(porter.classes.get(type.name()));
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

    private void link(CompiledClass type) {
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
        classes.put(type.name(), node);
    }

    /** If the types do not fit after all, the JVM rejects the call, and the test has no result. */
    private void link(MethodInsnNode call, MethodKey renamed) {
        List<MethodKey> similar = edits.declaredIn(renamed.className())
                .filter(key -> key.name().equals(renamed.name()) && shape(key).equals(shape(renamed)))
                .toList();
        MethodKey target =
                similar.size() == 1 && edits.had(renamed) && edits.methods().containsKey(similar.get(0))
                        ? similar.get(0)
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

    private void removeTests(Set<String> kept, Set<String> gone) {
        Set<MethodNode> needed = new HashSet<>();
        Set<MethodNode> forbidden = new HashSet<>();
        classes.forEach((name, type) -> {
            Map<String, List<MethodNode>> methods = lineage(name)
                    .flatMap(each -> each.methods.stream())
                    .collect(Collectors.groupingBy(method -> name + "." + sourceName(method)));
            List<String> lost =
                    gone.stream().filter(test -> test.startsWith(name + ".")).toList();
            String outer = SavedCode.topLevel(name);
            boolean hasTests = !lost.isEmpty()
                    || methods.values().stream().flatMap(List::stream).anyMatch(method -> isTest(name, method));
            if (!methods.keySet().containsAll(lost)
                    || (hasTests
                            && kept.stream()
                                    .noneMatch(test -> test.startsWith(outer + ".") || test.startsWith(outer + "$")))) {
                // no framework runs an abstract class, not even the tests that it inherits
                type.access = (type.access | Opcodes.ACC_ABSTRACT) & ~Opcodes.ACC_FINAL;
            } else {
                methods.keySet().stream().filter(kept::contains).forEach(test -> needed.addAll(methods.get(test)));
                lost.forEach(test -> forbidden.addAll(methods.get(test)));
            }
        });
        classes.forEach((name, type) -> type.methods.removeIf(
                method -> forbidden.contains(method) || (isTest(name, method) && !needed.contains(method))));
    }

    private Stream<ClassNode> lineage(String name) {
        return Stream.ofNullable(classes.get(name.replace('/', '.')))
                .flatMap(type -> Stream.concat(
                        Stream.of(type),
                        Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream())
                                .flatMap(this::lineage)));
    }

    private boolean isTest(String className, MethodNode method) {
        return annotations(method).anyMatch(each -> marksTest(each, new HashSet<>()))
                || (method.name.startsWith("test")
                        && method.desc.equals("()V")
                        && (method.access & Opcodes.ACC_PUBLIC) != 0
                        && lineage(className).anyMatch(type -> "junit/framework/TestCase".equals(type.superName)));
    }

    /** Follows the project's composed annotations, which may annotate each other. */
    private boolean marksTest(AnnotationNode annotation, Set<String> seen) {
        return TEST_ANNOTATION.matcher(annotation.desc).matches()
                || (seen.add(annotation.desc)
                        && lineage(annotation.desc.substring(1, annotation.desc.length() - 1))
                                .flatMap(type -> Stream.ofNullable(type.visibleAnnotations))
                                .flatMap(List::stream)
                                .anyMatch(each -> marksTest(each, seen)));
    }

    /** Spock keeps the name of a feature in an annotation. */
    private static String sourceName(MethodNode method) {
        return annotations(method)
                .filter(each -> each.desc.endsWith("/FeatureMetadata;"))
                .map(each -> each.values.get(each.values.indexOf("name") + 1).toString())
                .findFirst()
                .orElse(method.name);
    }

    private static Stream<AnnotationNode> annotations(MethodNode method) {
        return Stream.ofNullable(method.visibleAnnotations).flatMap(List::stream);
    }
}
