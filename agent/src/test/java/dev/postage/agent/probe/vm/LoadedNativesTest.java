package dev.postage.agent.probe.vm;

import static net.bytebuddy.jar.asm.Opcodes.ACC_NATIVE;
import static net.bytebuddy.jar.asm.Opcodes.ACC_PRIVATE;
import static net.bytebuddy.jar.asm.Opcodes.ACC_PUBLIC;
import static net.bytebuddy.jar.asm.Opcodes.ACC_STATIC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.boot.PostageNatives;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Opcodes;
import org.junit.jupiter.api.Test;

class LoadedNativesTest {
    private static final String OBJECT = "java/lang/Object";

    private final LoadedNatives loaded = new LoadedNatives();

    @Test
    void aStaticNativeIsInheritedInEitherOrderOfLoading() {
        load("order/Early", "order/Library", "other", ACC_STATIC);
        load("order/Library", OBJECT, "run", ACC_STATIC | ACC_NATIVE);
        load("order/Late", "order/Early", "other", ACC_STATIC);
        load("order/Hiding", "order/Library", "run", ACC_STATIC);

        assertThat(isNative("order/Library", "run")).isTrue();
        assertThat(isNative("order/Early", "run")).isTrue();
        assertThat(isNative("order/Late", "run")).isTrue();
        assertThat(isNative("order/Late", "other")).isFalse();
        assertThat(isNative("order/Hiding", "run")).isFalse();
        assertThat(loaded.problem()).isEmpty();
    }

    @Test
    void aMethodThatHidesANativeIsNotNativeEvenIfItsClassComesFirst() {
        load("hide/Hiding", "hide/Library", "run", ACC_STATIC);
        load("hide/Library", OBJECT, "run", ACC_STATIC | ACC_NATIVE);

        assertThat(isNative("hide/Hiding", "run")).isFalse();
    }

    @Test
    void classesThatExtendEachOtherDoNotHangTheAgent() {
        load("cycle/One", "cycle/Other", "other", ACC_STATIC);
        load("cycle/Other", "cycle/One", "run", ACC_STATIC | ACC_NATIVE);

        assertThat(isNative("cycle/Other", "run")).isTrue();
    }

    @Test
    void namesAnInstanceMethodThatOtherClassesCanCall() {
        load("shop/Hidden", OBJECT, "run", ACC_PRIVATE | ACC_NATIVE);
        assertThat(loaded.problem()).isEmpty();

        load("shop/Zip", OBJECT, "run", ACC_PUBLIC | ACC_NATIVE);
        load("shop/Codec", OBJECT, "run", ACC_PUBLIC | ACC_NATIVE);

        assertThat(loaded.problem())
                .isEqualTo("The program loaded the native method shop.Codec#run, and Postage cannot tell which calls"
                        + " from other classes reach it.");
    }

    @Test
    void namesANativeThatANewJdkHasAdded() {
        load("java/lang/String", OBJECT, "added", ACC_STATIC | ACC_NATIVE);

        assertThat(loaded.problem()).contains("java.lang.String#added");
    }

    private void load(String name, String superName, String method, int access) {
        ClassWriter writer = new ClassWriter(0);
        writer.visit(Opcodes.V17, ACC_PUBLIC, name, null, superName, null);
        writer.visitMethod(access, method, "()V", null, null).visitEnd();
        loaded.inspect(name, new ClassReader(writer.toByteArray()));
    }

    private static boolean isNative(String owner, String method) {
        long[] counts = new long[1];
        PostageNatives.calling(LoadedNatives.key(owner, method, "()V"), counts, 0);
        return counts[0] == 1;
    }
}
