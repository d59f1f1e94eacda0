package dev.postage.agent.instrument.clock;

import dev.postage.agent.contact.ContactEvent;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Rewrites the JDK for a JVM that counts nothing: each of the {@link ContactMethods} that can change the outside world
 * first calls {@code dev.postage.timing.ContactGuard}.
 */
public final class GuardCalls {
    private static final String GUARD = "dev/postage/timing/ContactGuard";

    private GuardCalls() {}

    /** The internal names of the classes to rewrite. All belong to {@code java.base}, some only on one platform. */
    public static Set<String> classNames() {
        Set<String> names = new TreeSet<>();
        for (ContactMethods.Entry entry : ContactMethods.all()) {
            if (isOutgoing(entry)) {
                names.add(entry.className());
            }
        }
        return names;
    }

    /** A copy of one of those classes that calls the guard. */
    public static byte[] insertedInto(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        List<ContactMethods.Entry> entries = ContactMethods.of(reader.getClassName());
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        ClassVisitor guarding = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                MethodVisitor method = cv.visitMethod(access, name, descriptor, signature, exceptions);
                for (ContactMethods.Entry entry : entries) {
                    if (isOutgoing(entry) && entry.is(access, name, descriptor)) {
                        method = guarded(method, entry);
                    }
                }
                return method;
            }
        };
        reader.accept(guarding, 0);
        return writer.toByteArray();
    }

    private static MethodVisitor guarded(MethodVisitor next, ContactMethods.Entry entry) {
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitCode() {
                mv.visitCode();
                entry.pushArguments(mv); // subject, number
                mv.visitMethodInsn(Opcodes.INVOKESTATIC, GUARD, guardOf(entry), "(Ljava/lang/Object;I)V", false);
            }
        };
    }

    private static boolean isOutgoing(ContactMethods.Entry entry) {
        return !guardOf(entry).isEmpty();
    }

    /** The guard's method for an entry; empty if that changes nothing outside. */
    private static String guardOf(ContactMethods.Entry entry) {
        return switch (entry.event()) {
            case ContactEvent.CHANGES_FILE -> "changesFile";
            case ContactEvent.OPENS_FILE -> entry.mask() == 0 ? "" : "opensFile";
            case ContactEvent.LOADS_NATIVE_CODE -> "loadsNativeCode";
            case ContactEvent.BINDS, ContactEvent.CONNECTS, ContactEvent.USES_SOCKET, ContactEvent.STARTS_PROCESS ->
                "reachesOut";
            default -> "";
        };
    }
}
