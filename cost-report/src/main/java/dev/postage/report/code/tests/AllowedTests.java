package dev.postage.report.code.tests;

import dev.postage.report.code.classes.CompiledClass;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The part of a module's old test code that may run on today's main code. Its class files enforce that, since not every
 * build tool can exclude a test.
 *
 * <p>Whatever the framework, code that did not run at the base throws. Only the helpers that the tests used stay whole,
 * because the new code may call a fake in new ways. Tests that Postage recognises are also removed, so that not even
 * their set-up runs.
 *
 * @param base what the base's own build ran
 * @param kept the tests that ran at both commits, as {@code package.Class.method}
 * @param gone the tests that ran only at the base
 */
public record AllowedTests(TestCodeUse base, Set<String> kept, Set<String> gone) {
    private static final String REFUSAL = "Postage runs only the test code that the base's own build ran";

    /** Kotest instantiates such a class for each test, even if the test is excluded. */
    private static final String TEST_BODY = "kotlin/coroutines/jvm/internal/SuspendLambda";

    /** Edits the classes of a module whose tests run. */
    void enforce(Collection<ClassNode> classes, TestFrameworks frameworks) {
        Set<MethodNode> needed = new HashSet<>();
        Map<ClassNode, List<MethodNode>> refused = new HashMap<>();
        for (ClassNode type : classes) {
            for (MethodNode method : methodsOf(type, frameworks)) {
                String name = nameOf(type) + "." + TestFrameworks.sourceName(method);
                if (kept.contains(name) || (isAbstract(type) && base.ran(nameOf(type), method.name))) {
                    needed.add(method);
                } else if (gone.contains(name) || frameworks.isTest(type, method)) {
                    refused.computeIfAbsent(type, _ -> new ArrayList<>()).add(method);
                }
            }
        }
        Set<ClassNode> disabled = classes.stream()
                .filter(type -> !mayRun(type, refused.containsKey(type), frameworks))
                .collect(Collectors.toSet());
        guard(classes, frameworks);
        refused.forEach((type, tests) -> type.methods.removeIf(each -> tests.contains(each) && !needed.contains(each)));
        for (ClassNode type : classes) {
            if (disabled.contains(type) || !hide(refused.getOrDefault(type, List.of()), type, frameworks)) {
                // no framework runs an abstract class, not even the tests that it inherits
                type.access = (type.access | Opcodes.ACC_ABSTRACT) & ~Opcodes.ACC_FINAL;
            }
        }
    }

    /** Makes the code that the base did not run throw. The classes of other modules need nothing more. */
    void guard(Collection<ClassNode> classes, TestFrameworks frameworks) {
        Set<String> testClasses = Stream.concat(kept.stream(), gone.stream())
                .map(test -> test.substring(0, test.lastIndexOf('.')).replace('.', '/'))
                .distinct()
                .flatMap(frameworks.classes()::lineage)
                .map(type -> type.name)
                .collect(Collectors.toSet());
        for (ClassNode type : classes) {
            boolean helper =
                    base.ran(nameOf(type)) && !testClasses.contains(type.name) && !TEST_BODY.equals(type.superName);
            type.methods.stream()
                    .filter(method -> !helper && !base.ran(nameOf(type), method.name))
                    .filter(method -> (method.access & Opcodes.ACC_SYNTHETIC) == 0 && method.instructions.size() > 0)
                    .forEach(AllowedTests::refuse);
        }
    }

    /**
     * Whether a test class may run. A test that is gone but is not a method of its class cannot be removed, so that
     * class must not run at all.
     */
    private boolean mayRun(ClassNode type, boolean hasRefusedTests, TestFrameworks frameworks) {
        String outer = CompiledClass.topLevel(nameOf(type));
        Set<String> methods = methodsOf(type, frameworks).stream()
                .map(method -> nameOf(type) + "." + TestFrameworks.sourceName(method))
                .collect(Collectors.toSet());
        return base.loaded(nameOf(type))
                && gone.stream()
                        .filter(test -> test.startsWith(nameOf(type) + "."))
                        .allMatch(methods::contains)
                && (!hasRefusedTests
                        || kept.stream()
                                .anyMatch(test -> test.startsWith(outer + ".") || test.startsWith(outer + "$")));
    }

    /** Overrides the refused tests that a class still inherits; false if it has one that cannot be overridden. */
    private static boolean hide(List<MethodNode> tests, ClassNode type, TestFrameworks frameworks) {
        for (ClassNode owner : isAbstract(type)
                ? List.<ClassNode>of()
                : frameworks.classes().lineage(type.name).toList()) {
            for (MethodNode test :
                    tests.stream().filter(owner.methods::contains).toList()) {
                if (!canOverride(type, owner, test)) {
                    return false;
                }
                if (type.methods.stream().noneMatch(own -> own.name.equals(test.name) && own.desc.equals(test.desc))) {
                    MethodNode override = new MethodNode(Opcodes.ACC_PUBLIC, test.name, test.desc, null, null);
                    override.visitInsn(Opcodes.ACONST_NULL);
                    override.visitInsn(Opcodes.ATHROW);
                    override.maxLocals = Type.getArgumentsAndReturnSizes(test.desc) >> 2;
                    refuse(override);
                    type.methods.add(override);
                }
            }
        }
        return true;
    }

    private static boolean canOverride(ClassNode type, ClassNode owner, MethodNode method) {
        return !owner.equals(type)
                && (method.access & (Opcodes.ACC_FINAL | Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE)) == 0
                && ((method.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) != 0
                        || packageOf(owner).equals(packageOf(type)));
    }

    /**
     * Makes a method throw at its start. A call that throws leaves the rest of the method unchanged, so its stack map
     * and its test data stay valid.
     */
    private static void refuse(MethodNode method) {
        MethodNode start = new MethodNode();
        start.visitInsn(Opcodes.ACONST_NULL);
        start.visitLdcInsn(REFUSAL);
        start.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                "java/util/Objects",
                "requireNonNull",
                "(Ljava/lang/Object;Ljava/lang/String;)Ljava/lang/Object;",
                false);
        start.visitInsn(Opcodes.POP);
        method.instructions.insert(start.instructions);
        method.maxStack = Math.max(method.maxStack, 2);
    }

    private static List<MethodNode> methodsOf(ClassNode type, TestFrameworks frameworks) {
        return frameworks
                .classes()
                .lineage(type.name)
                .flatMap(each -> each.methods.stream())
                .toList();
    }

    private static boolean isAbstract(ClassNode type) {
        return (type.access & Opcodes.ACC_ABSTRACT) != 0;
    }

    private static String nameOf(ClassNode type) {
        return type.name.replace('/', '.');
    }

    private static String packageOf(ClassNode type) {
        return type.name.substring(0, type.name.lastIndexOf('/') + 1);
    }
}
