package dev.postage.agent.instrument.jacoco;

import static net.bytebuddy.jar.asm.Opcodes.ALOAD;
import static net.bytebuddy.jar.asm.Opcodes.BASTORE;
import static net.bytebuddy.jar.asm.Opcodes.GOTO;
import static net.bytebuddy.jar.asm.Opcodes.ICONST_1;
import static net.bytebuddy.jar.asm.Opcodes.IFEQ;
import static net.bytebuddy.jar.asm.Opcodes.RETURN;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeFilterTest {
    private final Recorder counted = new Recorder();

    @ParameterizedTest
    @CsvSource({"153, 154", "156, 155", "159, 160", "164, 163", "165, 166", "198, 199", "199, 198"})
    void aScannerSeesAnInvertedJumpAsItWasCompiled(int inverted, int original) {
        probedJump(new ProbeFilter(counted), inverted);
        assertThat(counted.opcodes).containsExactly(original, RETURN);
    }

    @Test
    void theProbeAndItsGotoAreWrittenButNotCounted() {
        Recorder written = new Recorder();
        probedJump(new ProbeFilter(counted, written), IFEQ);
        assertThat(counted.opcodes).containsExactly(IFEQ, RETURN);
        assertThat(written.opcodes).containsExactly(ALOAD, ICONST_1, ICONST_1, BASTORE, GOTO);
    }

    private static void probedJump(MethodVisitor code, int opcode) {
        mark(code, "jump");
        code.visitJumpInsn(opcode, new Label());
        mark(code, "probe");
        code.visitVarInsn(ALOAD, 1);
        code.visitInsn(ICONST_1);
        code.visitInsn(ICONST_1);
        code.visitInsn(BASTORE);
        mark(code, "jump");
        code.visitJumpInsn(GOTO, new Label());
        code.visitInsn(RETURN);
    }

    private static void mark(MethodVisitor code, String name) {
        code.visitMethodInsn(Opcodes.INVOKESTATIC, ProbeMarker.PROBES, name, "()V", false);
    }

    private static final class Recorder extends MethodVisitor {
        final List<Integer> opcodes = new ArrayList<>();

        Recorder() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visitInsn(int opcode) {
            opcodes.add(opcode);
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            opcodes.add(opcode);
        }

        @Override
        public void visitJumpInsn(int opcode, Label label) {
            opcodes.add(opcode);
        }
    }
}
