package dev.postage.report.code.classes;

import dev.postage.report.runs.MethodKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Recognises the methods that only move values between parameters and fields, as those of a generated builder do. They
 * have no loop, and call only others of their kind. Not thread-safe.
 */
public final class ForwardingMethods implements Opcodes {
    /** Checks for null, and Lombok's hooks. A {@code $default$} method holds an initialiser, and is listed itself. */
    private static final Pattern FREE_CALL =
            Pattern.compile("java/lang/(Object|NullPointerException)\\.<init>.*|java/util/Objects\\.requireNonNull\\(.*"
                    + "|kotlin/jvm/internal/Intrinsics\\.checkNotNull.*|.*Builder\\.self\\(\\).*|.*\\.\\$default\\$.*");

    private static final Set<Integer> MOVES =
            Set.of(GETFIELD, PUTFIELD, NEW, DUP, POP, CHECKCAST, I2B, LCMP, FCMPL, DCMPL, ATHROW);

    private final Map<String, CompiledClass> classes;
    private final Map<MethodKey, Boolean> known = new HashMap<>();

    /** @param classes the project's classes, by their binary names */
    public ForwardingMethods(Map<String, CompiledClass> classes) {
        this.classes = classes;
    }

    /** Whether a method only forwards values. */
    public boolean includes(MethodKey key) {
        // a method that is reached again while it is being examined recurses
        if (classes.containsKey(key.className()) && known.putIfAbsent(key, false) == null) {
            CompiledClass type = classes.get(key.className());
            known.put(key, describesBuilder(type, key) || forwards(type, key));
        }
        return known.getOrDefault(key, false);
    }

    private boolean forwards(CompiledClass type, MethodKey key) {
        return type.parse().methods.stream()
                .anyMatch(it -> it.name.equals(key.name()) && it.desc.equals(key.descriptor()) && forwards(it));
    }

    /**
     * Whether a method is the generated {@code toString} of a builder. Lombok gives each builder a {@code toString}
     * that starts like {@code Order.OrderBuilder(}.
     */
    private static boolean describesBuilder(CompiledClass type, MethodKey method) {
        String name = type.name().substring(type.name().lastIndexOf('.') + 1).replace('$', '.');
        return method.name().equals("toString") && name.endsWith("Builder") && type.mentions(name + "(");
    }

    /**
     * Whether a method only passes values on. A method that returns a constant, or does nothing, has no value to pass
     * on.
     */
    private boolean forwards(MethodNode method) {
        AbstractInsnNode[] code = method.instructions.toArray();
        return Stream.of(code).anyMatch(it -> it instanceof VarInsnNode || it instanceof MethodInsnNode)
                && Stream.of(code).allMatch(it -> it.getOpcode() < 0 || onlyMoves(it, method));
    }

    private boolean onlyMoves(AbstractInsnNode step, MethodNode method) {
        if (step instanceof MethodInsnNode call) {
            return isFree(call) || includes(new MethodKey(call.owner.replace('/', '.'), call.name, call.desc));
        }
        if (step instanceof JumpInsnNode) {
            return !ValueFlow.jumpsBack(method, step);
        }
        int opcode = step.getOpcode();
        if (opcode <= LDC) {
            // any other constant is a setting, unless it names a parameter or is the bit of a field
            return opcode == ACONST_NULL
                    || opcode == ICONST_0
                    || opcode == ICONST_1
                    || (step instanceof LdcInsnNode text && text.cst instanceof String && isFree(step.getNext()))
                    || isBitwise(step.getNext());
        }
        return step instanceof VarInsnNode
                || isBitwise(step)
                || (opcode >= IRETURN && opcode <= RETURN)
                || MOVES.contains(opcode);
    }

    private static boolean isFree(AbstractInsnNode step) {
        return step instanceof MethodInsnNode call
                && FREE_CALL.matcher(call.owner + "." + call.name + call.desc).matches();
    }

    private static boolean isBitwise(AbstractInsnNode step) {
        return step.getOpcode() >= IAND && step.getOpcode() <= LOR;
    }
}
