package dev.postage.agent.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import jdk.internal.misc.Unsafe;
import net.bytebuddy.jar.asm.ClassWriter;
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

        assertThat(calls).containsExactly("java/util/LinkedHashMap.<init>", "java/util/HashMap.size");
    }

    @Test
    void hashCodesDecideNeitherTheOrderNorTheCollisions() throws Exception {
        Map<Integer, String> map = patchedMap();
        List<Integer> keys = List.of(7, 3, 64, 0, 5, 2, 1, 6);

        keys.forEach(key -> map.put(key, ""));

        Unsafe unsafe = Unsafe.getUnsafe();
        assertThat(map.keySet()).containsExactlyElementsOf(keys);
        assertThat((Object[]) unsafe.getReference(map, unsafe.objectFieldOffset(HashMap.class, "table")))
                .hasSize(1);
    }

    @SuppressWarnings("unchecked") // the map is new and empty
    private static Map<Integer, String> patchedMap() throws ReflectiveOperationException {
        ClassWriter type = new ClassWriter(0);
        type.visit(Opcodes.V17, 0, "dev/postage/agent/determinism/Patched", null, "java/lang/Object", null);
        MethodVisitor code = new ConversionOrderPatch(
                type.visitMethod(Opcodes.ACC_STATIC, "create", "()Ljava/util/HashMap;", null, null));
        code.visitIntInsn(Opcodes.BIPUSH, 8);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/util/HashMap", "newHashMap", "(I)Ljava/util/HashMap;", false);
        code.visitInsn(Opcodes.ARETURN);
        code.visitMaxs(1, 0);
        return (Map<Integer, String>) MethodHandles.lookup()
                .defineClass(type.toByteArray())
                .getDeclaredMethod("create")
                .invoke(null);
    }
}
