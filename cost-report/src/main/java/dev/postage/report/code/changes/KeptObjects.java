package dev.postage.report.code.changes;

import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Distinguishes code that sets up an object from code that builds one and drops it. A test runs both once. */
final class KeptObjects {
    private KeptObjects() {}

    /** The callees, as {@code package.Class#method}, whose result the method stores in a field or returns. */
    static Set<String> calleesIn(MethodNode method) {
        Set<String> kept = new HashSet<>(Set.of(Type.getReturnType(method.desc).getDescriptor()));
        for (AbstractInsnNode each : method.instructions) {
            if (each instanceof FieldInsnNode field && keeps(field)) {
                kept.add(field.desc);
            }
        }
        Set<String> callees = new HashSet<>();
        for (AbstractInsnNode each : method.instructions) {
            if (each instanceof MethodInsnNode call
                    && isReusable(result(call))
                    && (kept.contains(result(call)) || keeps(call.getNext()))) {
                callees.add(call.owner.replace('/', '.') + "#" + call.name);
            }
        }
        return callees;
    }

    private static String result(MethodInsnNode call) {
        return call.name.equals("<init>")
                ? "L" + call.owner + ";"
                : Type.getReturnType(call.desc).getDescriptor();
    }

    /**
     * Whether a type is worth keeping for reuse. A string is not: {@code replaceAll} returns one, and drops the
     * pattern.
     */
    private static boolean isReusable(String descriptor) {
        return descriptor.startsWith("L") && !descriptor.startsWith("Ljava/lang/");
    }

    private static boolean keeps(AbstractInsnNode instruction) {
        return Set.of(Opcodes.PUTFIELD, Opcodes.PUTSTATIC, Opcodes.ARETURN).contains(instruction.getOpcode());
    }
}
