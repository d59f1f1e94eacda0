package dev.postage.agent.determinism;

import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Applies {@link ConstantPatch}es to the methods of one class, and counts the replacements. */
final class PatchingClassVisitor extends ClassVisitor {
    private final List<ConstantPatch> patches;
    private final boolean ordersConversions;
    private int replacements;

    PatchingClassVisitor(ClassVisitor next, List<ConstantPatch> patches, boolean ordersConversions) {
        super(Opcodes.ASM9, next);
        this.patches = List.copyOf(patches);
        this.ordersConversions = ordersConversions;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        MethodVisitor next = cv.visitMethod(access, name, descriptor, signature, exceptions);
        if (ordersConversions) {
            return new ConversionOrderPatch(next);
        }
        List<ConstantPatch.Source> sources = new ArrayList<>();
        for (ConstantPatch patch : patches) {
            if (patch.appliesToMethod(name)) {
                sources.addAll(patch.sources());
            }
        }
        return sources.isEmpty() ? next : new PatchingMethodVisitor(new IdentitySeedPatch(next, this), sources, this);
    }

    void replaced() {
        replacements++;
    }

    /** Returns how many instructions were replaced. */
    int replacements() {
        return replacements;
    }
}
