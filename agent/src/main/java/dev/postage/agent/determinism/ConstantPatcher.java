package dev.postage.agent.determinism;

import dev.postage.agent.library.JdkRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassWriter;

/** Applies the {@link ConstantPatches} to a class before it is instrumented. Immutable. */
public final class ConstantPatcher {
    private final List<ConstantPatch> patches;
    private final int release = JdkRelease.running();

    private ConstantPatcher(List<ConstantPatch> patches) {
        this.patches = List.copyOf(patches);
    }

    /** Returns a patcher that applies all patches. */
    public static ConstantPatcher on() {
        return new ConstantPatcher(ConstantPatches.ALL);
    }

    /** Initialises the classes that only a miss in the class cache would need, so that it takes none of the program's identity hash codes. */
    public static void initializeRarelyUsed() throws ClassNotFoundException {
        for (Class<?> type : List.of(
                PatchingClassVisitor.class,
                PatchingMethodVisitor.class,
                IdentitySeedPatch.class,
                ConversionOrderPatch.class)) {
            Class.forName(type.getName());
        }
    }

    /** Returns a patcher that changes nothing. */
    public static ConstantPatcher off() {
        return new ConstantPatcher(List.of());
    }

    /** Lists what is fixed for the fingerprint, separated by commas; {@code nothing} if the patcher is off. */
    public String names() {
        TreeSet<String> names = new TreeSet<>();
        if (!patches.isEmpty()) {
            names.add(MethodOrder.FINGERPRINT_NAME);
            if (ClassHashCodePatch.present()) {
                names.add(ClassHashCodePatch.FINGERPRINT_NAME);
                names.add(ContentionClasses.FINGERPRINT_NAME);
            }
        }
        for (ConstantPatch patch : patches) {
            names.add(patch.name());
        }
        return names.isEmpty() ? "nothing" : String.join(",", names);
    }

    /**
     * Returns the patched class.
     *
     * @param className internal name
     * @return the same array if no patch applies
     * @throws IllegalArgumentException if ASM can't read the class file, for example because its version is too new
     */
    public byte[] patch(String className, byte[] classFile) {
        List<ConstantPatch> applicable = new ArrayList<>();
        for (ConstantPatch patch : patches) {
            if (patch.appliesTo(className)) {
                applicable.add(patch);
            }
        }
        boolean ordersConversions = !patches.isEmpty() && ConversionOrderPatch.appliesTo(className, release);
        if (applicable.isEmpty() && !ordersConversions) {
            return classFile;
        }
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, 0);
        PatchingClassVisitor patched = new PatchingClassVisitor(writer, applicable, ordersConversions);
        reader.accept(patched, 0);
        return patched.replacements() == 0 && !ordersConversions ? classFile : writer.toByteArray();
    }
}
