package dev.postage.agent.instrument.jacoco;

import java.util.HashMap;
import java.util.Map;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Finds the jumps that JaCoCo has inverted or added. That takes the original class, because {@code if (a) break;}
 * compiles to the same code as an inverted jump.
 */
final class Jumps extends ClassVisitor {
    private static final char SWITCH = Opcodes.TABLESWITCH;

    /** The opcodes of each method's jumps and switches, by its name and descriptor. */
    final Map<String, StringBuilder> ofMethod = new HashMap<>();

    Jumps(ClassReader reader) {
        super(Opcodes.ASM9);
        reader.accept(this, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        StringBuilder opcodes = new StringBuilder();
        ofMethod.put(name + descriptor, opcodes);
        return new MethodVisitor(Opcodes.ASM9) {
            @Override
            public void visitJumpInsn(int opcode, Label label) {
                opcodes.append((char) opcode);
            }

            @Override
            public void visitTableSwitchInsn(int min, int max, Label dflt, Label... labels) {
                opcodes.append(SWITCH);
            }

            @Override
            public void visitLookupSwitchInsn(Label dflt, int[] keys, Label[] labels) {
                opcodes.append(SWITCH);
            }
        };
    }

    /** For each jump of JaCoCo's version of a method, without the switches, whether JaCoCo has inverted or added it. */
    static boolean[] changed(CharSequence original, CharSequence probed) {
        boolean[] changed = new boolean[probed.length()];
        int jump = 0;
        int at = 0;
        for (int i = 0; i < original.length() && at < probed.length(); i++) {
            char opcode = probed.charAt(at++);
            int added;
            if (opcode == SWITCH) {
                // the cases that need a probe get a goto each, directly after the switch
                added = gotos(probed, at) - gotos(original, i + 1);
            } else {
                changed[jump] = opcode != original.charAt(i);
                added = changed[jump++] ? 1 : 0;
            }
            for (; added > 0 && gotos(probed, at) > 0; added--, at++) {
                changed[jump++] = true;
            }
        }
        // ASM also inverts a jump that has become too long, and then it is safer to count JaCoCo's jumps
        return at == probed.length() ? changed : new boolean[probed.length()];
    }

    private static int gotos(CharSequence opcodes, int from) {
        int to = from;
        while (to < opcodes.length() && opcodes.charAt(to) == Opcodes.GOTO) {
            to++;
        }
        return to - from;
    }
}
