package dev.postage.report.launch.classpath;

import dev.postage.agent.library.handler.HandlerNames;
import dev.postage.agent.library.handler.HandlerShape;
import dev.postage.report.runs.MethodKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Chooses the methods to suggest as delivery points. */
public final class OutermostMethods {
    private OutermostMethods() {}

    /**
     * Those that take a message and that none of the others calls, with the ones that call most of the others first.
     *
     * @param methods the methods that ran once for each message
     */
    public static List<MethodKey> among(Set<MethodKey> methods, ClassFiles classes) {
        // a lambda has no name to give, and a method without parameters probably waits for the message
        Set<MethodKey> named = methods.stream()
                .filter(method -> !HandlerNames.isBody(method.name())
                        && !method.descriptor().startsWith("()"))
                .collect(Collectors.toSet());
        Map<MethodKey, Set<String>> callees = new HashMap<>();
        classes.findAll(
                        named.stream().map(MethodKey::className).collect(Collectors.toSet()),
                        Runtime.version().feature())
                .forEach((className, classFile) -> readCalls(className, classFile, callees));
        callees.keySet().retainAll(named);
        Set<String> signatures = named.stream().map(OutermostMethods::signature).collect(Collectors.toSet());
        callees.forEach((caller, called) -> {
            called.retainAll(signatures);
            called.remove(signature(caller));
        });
        return named.stream()
                .filter(method -> callees.values().stream().noneMatch(called -> called.contains(signature(method))))
                .filter(method -> HandlerShape.fits(0, method.name(), method.descriptor()))
                .sorted(Comparator.comparing((MethodKey method) ->
                                -callees.getOrDefault(method, Set.of()).size())
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Leaves out the class, because a call may reach any override. */
    private static String signature(MethodKey method) {
        return method.name() + method.descriptor();
    }

    private static void readCalls(String className, byte[] classFile, Map<MethodKey, Set<String>> callees) {
        ClassVisitor reader = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
                Set<String> called = new HashSet<>();
                callees.put(MethodKey.normalised(className, name, type), called);
                return new MethodVisitor(Opcodes.ASM9) {
                    @Override
                    public void visitMethodInsn(
                            int opcode, String owner, String method, String descriptor, boolean itf) {
                        called.add(method + descriptor);
                    }
                };
            }
        };
        try {
            new ClassReader(classFile).accept(reader, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        } catch (RuntimeException e) {
            // ASM may throw anything for a class file that is too new for it, whose methods then call nothing
        }
    }
}
