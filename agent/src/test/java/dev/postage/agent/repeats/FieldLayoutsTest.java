package dev.postage.agent.repeats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ForkJoinTask;
import jdk.internal.misc.Unsafe;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Opcodes;
import org.junit.jupiter.api.Test;

final class FieldLayoutsTest {

    @Test
    void keepsTheClassesOfTwoLoadersApart() throws Exception {
        Object number = new Loader().create("shop.Page", "J", 0, true);
        Object reference = new Loader().create("shop.Page", "Ljava/lang/Object;", 0, true);

        assertThat(typeOfField(number)).isEqualTo('J');
        assertThat(typeOfField(reference)).isEqualTo('L');
    }

    @Test
    void doesNotReadAnUnseenClassWithTheFieldsOfItsNamesake() throws Exception {
        Object seen = new Loader().create("shop.Note", "Ljava/lang/Object;", 0, true);
        Object unseen = new Loader().create("shop.Note", "J", 0, false);

        assertThat(FieldLayouts.of(unseen).fields()).isNull();
        assertThat(typeOfField(seen)).isEqualTo('L');
    }

    @Test
    void doesNotKnowTheStateOfAClassWithNativeMethods() throws Exception {
        Object handle = new Loader().create("shop.Codec", "J", Opcodes.ACC_NATIVE, true);

        assertThat(FieldLayouts.of(handle).fields()).isNull();
    }

    @Test
    void readsTheFieldsOfAProjectsOwnLogger() throws Exception {
        assertThat(typeOfField(new Loader().create("shop.logging.AuditLogger", "I", 0, true)))
                .isEqualTo('I');
    }

    @Test
    void skipsTheCachesOfTheJdkButNoOtherFieldWithSuchAName() {
        StateDigest digest = new StateDigest();
        Map<Object, Object> map = new HashMap<>();
        ForkJoinTask<?> task = ForkJoinTask.adapt(Thread::onSpinWait);
        long mapBefore = digest.of(map);
        long taskBefore = digest.of(task);

        assertThat(map.keySet()).isEmpty();
        task.quietlyComplete();

        assertThat(digest.of(map)).isEqualTo(mapBefore);
        assertThat(digest.of(task)).isNotEqualTo(taskBefore);
    }

    private static char typeOfField(Object object) {
        long[] fields = FieldLayouts.of(object).fields();
        assertThat(fields).hasSize(1);
        return (char) (byte) fields[0];
    }

    private static final class Loader extends ClassLoader {
        /** An object with one field, and with a method if that has modifiers. */
        Object create(String name, String field, int methodAccess, boolean seenByAgent) throws Exception {
            ClassWriter writer = new ClassWriter(0);
            writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name.replace('.', '/'), null, "java/lang/Object", null);
            writer.visitField(0, "value", field, null, null);
            if (methodAccess != 0) {
                writer.visitMethod(methodAccess, "run", "()V", null, null);
            }
            byte[] classFile = writer.toByteArray();
            if (seenByAgent) {
                FieldLayouts.add(name, this, classFile);
            }
            return Unsafe.getUnsafe().allocateInstance(defineClass(name, classFile, 0, classFile.length));
        }
    }
}
