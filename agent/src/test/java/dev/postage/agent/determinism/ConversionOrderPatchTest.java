package dev.postage.agent.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.junit.jupiter.api.Test;

final class ConversionOrderPatchTest {
    @Test
    void leavesOlderReleasesAndOtherClassesAlone() {
        assertThat(ConversionOrderPatch.appliesTo("java/lang/invoke/MethodHandleImpl", 27))
                .isTrue();
        assertThat(ConversionOrderPatch.appliesTo("java/lang/invoke/MethodHandleImpl", 25))
                .isFalse();
        assertThat(ConversionOrderPatch.appliesTo("java/util/HashSet", 27)).isFalse();
    }

    @Test
    void replacesOnlyTheCreationOfTheMap() {
        List<String> calls = new ArrayList<>();
        MethodVisitor patch = new ConversionOrderPatch(new MethodVisitor(Opcodes.ASM9) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
                calls.add(owner + "." + name);
            }
        });

        patch.visitMethodInsn(Opcodes.INVOKESTATIC, "java/util/HashMap", "newHashMap", "(I)Ljava/util/HashMap;", false);
        patch.visitMethodInsn(Opcodes.INVOKEVIRTUAL, "java/util/HashMap", "size", "()I", false);

        assertThat(calls).containsExactly("java/util/LinkedHashMap.newLinkedHashMap", "java/util/HashMap.size");
    }
}
