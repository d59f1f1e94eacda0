package dev.postage.report.code.classes;

import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Recognises the methods that nobody wrote: bridges, accessors, default constructors, and those that enums and records get. */
public final class GeneratedMethods {
    private static final List<Integer> EMPTY_CONSTRUCTOR =
            List.of(Opcodes.ALOAD, Opcodes.INVOKESPECIAL, Opcodes.RETURN);

    private GeneratedMethods() {}

    /**
     * The generated methods of a class.
     *
     * @param reified whether to recognise Kotlin's functions with reified types, and leave them out
     */
    public static Set<MethodKey> in(CompiledClass file, boolean reified) {
        ClassNode type = file.parse();
        return type.methods.stream()
                .filter(method -> isSynthetic(type, method, reified)
                        || isOfEnum(type, method)
                        || isOfRecord(type, method)
                        || isImplicitConstructor(type, method))
                .map(method -> new MethodKey(file.name(), method.name, method.desc))
                .collect(Collectors.toSet());
    }

    /**
     * Whether a method is part of AspectJ's closures or builds its table of join points. Both change whenever a line
     * moves or a method is added.
     */
    public static boolean isAspectGlue(String className, String method) {
        return className.contains("$AjcClosure") || method.equals("ajc$preClinit");
    }

    /**
     * The body of a lambda or of a method with AspectJ advice is synthetic too, but somebody wrote it. So is a Kotlin
     * inline function with a reified type, which has a variable that is named after it.
     */
    private static boolean isSynthetic(ClassNode type, MethodNode method, boolean reified) {
        String written = SourceNames.withoutAspectJSuffix(method.name);
        return ((type.access | method.access) & (Opcodes.ACC_SYNTHETIC | Opcodes.ACC_BRIDGE)) != 0
                && (written.equals(method.name) || type.methods.stream().noneMatch(each -> each.name.equals(written)))
                && Stream.of("lambda$", "$lambda", "$anonfun$", "$suspendImpl").noneMatch(method.name::contains)
                && Stream.ofNullable(method.localVariables)
                        .flatMap(List::stream)
                        .noneMatch(local -> reified && local.name.equals("$i$f$" + method.name));
    }

    private static boolean isOfEnum(ClassNode type, MethodNode method) {
        return (type.access & Opcodes.ACC_ENUM) != 0
                && (method.name + method.desc).matches("(values\\(|valueOf\\(Ljava/lang/String;)\\).*");
    }

    private static boolean isOfRecord(ClassNode type, MethodNode method) {
        List<Integer> opcodes = opcodes(method);
        boolean accessor = opcodes.size() == 3
                && opcodes.get(1) == Opcodes.GETFIELD
                && type.fields.stream().anyMatch(field -> field.name.equals(method.name));
        return "java/lang/Record".equals(type.superName)
                && (accessor
                        || Stream.of(method.instructions.toArray())
                                .anyMatch(each -> each instanceof InvokeDynamicInsnNode call
                                        && call.bsm.getOwner().equals("java/lang/runtime/ObjectMethods")));
    }

    /**
     * Whether a constructor is one that the compiler generates. Those of records, enums and local classes also store or
     * pass on their parameters.
     */
    private static boolean isImplicitConstructor(ClassNode type, MethodNode method) {
        boolean passesOn = type.outerClass != null || (type.access & (Opcodes.ACC_ENUM | Opcodes.ACC_RECORD)) != 0;
        List<Integer> opcodes = opcodes(method);
        return method.name.equals("<init>")
                && (opcodes.equals(EMPTY_CONSTRUCTOR)
                        || (passesOn && opcodes.stream().allMatch(GeneratedMethods::onlyPassesOn)));
    }

    private static boolean onlyPassesOn(int opcode) {
        return (opcode >= Opcodes.ILOAD && opcode <= Opcodes.ALOAD)
                || opcode == Opcodes.PUTFIELD
                || EMPTY_CONSTRUCTOR.contains(opcode);
    }

    private static List<Integer> opcodes(MethodNode method) {
        return Stream.of(method.instructions.toArray())
                .map(AbstractInsnNode::getOpcode)
                .filter(opcode -> opcode >= 0)
                .toList();
    }

    /** Whether a person chose this name, rather than a compiler. */
    public static boolean isChosen(String name) {
        return !name.startsWith("<") && !name.contains("$") && !name.contains("_aroundBody");
    }
}
