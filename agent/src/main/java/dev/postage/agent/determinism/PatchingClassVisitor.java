package dev.postage.agent.determinism;

import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Puts the constants into the methods of one class. */
final class PatchingClassVisitor extends ClassVisitor {
    private final List<ConstantPatch> pins;
    private int replacements;

    PatchingClassVisitor(ClassVisitor next, List<ConstantPatch> pins) {
        super(Opcodes.ASM9, next);
        this.pins = List.copyOf(pins);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        MethodVisitor next = cv.visitMethod(access, name, descriptor, signature, exceptions);
        List<ConstantPatch.Source> sources = new ArrayList<>();
        for (ConstantPatch pin : pins) {
            if (pin.concernsMethod(name)) {
                sources.addAll(pin.sources());
            }
        }
        return sources.isEmpty() ? next : new PatchingMethodVisitor(next, sources, this);
    }

    /** One instruction has become a constant. */
    void replaced() {
        replacements++;
    }

    /** Instructions that have become constants. */
    int replacements() {
        return replacements;
    }
}
