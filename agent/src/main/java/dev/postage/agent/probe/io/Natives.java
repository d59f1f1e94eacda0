package dev.postage.agent.probe.io;

import dev.postage.agent.instrument.metric.MetricEmitter.Call;
import java.util.HashSet;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * The native methods of a class. A list of names would not do: a method that is native in one release is often a
 * wrapper in the next.
 */
final class Natives extends ClassVisitor {
    static final Natives NONE = new Natives();

    /** Name and descriptor of each. */
    private final Set<String> methods = new HashSet<>();

    private Natives() {
        super(Opcodes.ASM9);
    }

    static Natives of(ClassReader classFile) {
        Natives natives = new Natives();
        classFile.accept(natives, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        return natives;
    }

    /** Whether a call of one of the class's own methods is native. */
    boolean contains(Call call) {
        return !methods.isEmpty() && methods.contains(call.name().concat(call.descriptor()));
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        if ((access & Opcodes.ACC_NATIVE) != 0) {
            methods.add(name.concat(descriptor));
        }
        return null;
    }
}
