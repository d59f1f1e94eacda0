package dev.postage.report.code.changes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

final class BuiltCodeTest {
    /** Each method is a descriptor and the constant that it returns, as in {@code (I)I 7}. */
    private static Map<String, List<CompiledClass>> till(String... methods) {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V17, 0, "shop/Till", null, "java/lang/Object", null);
        Stream.of(methods).map(method -> method.split(" ", -1)).forEach(parts -> {
            MethodVisitor method = type.visitMethod(Opcodes.ACC_STATIC, "add", parts[0], null, null);
            Label start = new Label();
            method.visitLabel(start);
            method.visitLineNumber(3, start);
            method.visitLdcInsn(Integer.valueOf(parts[1]));
            method.visitInsn(Opcodes.IRETURN);
            method.visitMaxs(0, 0);
        });
        return Map.of("", List.of(CompiledClass.of(type.toByteArray(), false).orElseThrow()));
    }

    @Test
    void anOverloadIsNewUnlessItTakesThePlaceOfAnother() {
        BuiltCode before = BuiltCode.of(till("(I)I 7"));

        assertThat(before.editsIn(till("(I)I 7", "(J)I 8")).changes())
                .map(CodeChange::kind)
                .containsExactly(CodeChange.Kind.ADDED);
        assertThat(before.editsIn(till("(J)I 8")).changes())
                .map(CodeChange::kind)
                .containsExactly(CodeChange.Kind.CHANGED);
    }

    @Test
    void tellsApartTheClassesOfOneNameInSeveralModules() {
        List<CompiledClass> app = till("(I)I 1", "(J)I 2").get("");
        BuiltCode before =
                BuiltCode.of(Map.of("app", app, "core", till("(I)I 3", "(J)I 4").get("")));

        assertThat(before.editsIn(Map.of(
                                "app", app, "core", till("(I)I 3", "(J)I 5").get("")))
                        .changes())
                .map(change -> change.key().descriptor())
                .containsExactly("(J)I");
    }

    @Test
    void aMethodIsNewlyUncompiledOnlyWhenItPassesTheLimit() {
        MethodKey add = new MethodKey("shop.Till", "add", "()V");

        assertThat(BuiltCode.of(ofLength(10)).editsIn(ofLength(8_000)).isNewlyUncompiled(add))
                .isFalse();
        assertThat(BuiltCode.of(ofLength(8_000)).editsIn(ofLength(8_001)).isNewlyUncompiled(add))
                .isTrue();
        assertThat(BuiltCode.of(ofLength(8_001)).editsIn(ofLength(9_000)).isNewlyUncompiled(add))
                .isFalse();
    }

    private static Map<String, List<CompiledClass>> ofLength(int bytes) {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V17, 0, "shop/Till", null, "java/lang/Object", new String[] {"java/lang/Cloneable"});
        type.visitField(Opcodes.ACC_STATIC, "LIMIT", "I", null, 5);
        MethodVisitor method = type.visitMethod(Opcodes.ACC_STATIC, "add", "()V", null, null);
        for (int i = 1; i < bytes; i++) {
            method.visitInsn(Opcodes.NOP);
        }
        method.visitInsn(Opcodes.RETURN);
        method.visitMaxs(0, 0);
        return Map.of("", List.of(CompiledClass.of(type.toByteArray(), false).orElseThrow()));
    }
}
