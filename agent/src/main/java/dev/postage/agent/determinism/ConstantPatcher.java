package dev.postage.agent.determinism;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassWriter;

/** Puts the constants into classes, before they are woven. Stateless; safe for use by several threads. */
public final class ConstantPatcher {
    private final List<ConstantPatch> patches;

    private ConstantPatcher(List<ConstantPatch> patches) {
        this.patches = List.copyOf(patches);
    }

    /** Fixes everything that is known. */
    public static ConstantPatcher on() {
        return new ConstantPatcher(ConstantPatches.ALL);
    }

    /** Fixes nothing. */
    public static ConstantPatcher off() {
        return new ConstantPatcher(List.of());
    }

    /** What is fixed, as words separated by commas; {@code nothing} when it is off. */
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
     * The class with its constants.
     *
     * @param className internal name
     * @return the same array when nothing in the class is to be fixed
     * @throws IllegalArgumentException when the class file cannot be read, such as a version newer than the reader knows
     */
    public byte[] patch(String className, byte[] classFile) {
        List<ConstantPatch> applicable = new ArrayList<>();
        for (ConstantPatch patch : patches) {
            if (patch.appliesTo(className)) {
                applicable.add(patch);
            }
        }
        if (applicable.isEmpty()) {
            return classFile;
        }
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, 0);
        PatchingClassVisitor patched = new PatchingClassVisitor(writer, applicable);
        reader.accept(patched, 0);
        return patched.replacements() == 0 ? classFile : writer.toByteArray();
    }
}
