package dev.postage.agent.instrument.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.instrument.classfile.OffsetReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MethodScannerTest {
    static final class Sample {
        final int[] cells = new int[8];

        int reads(int index) {
            return cells[index];
        }

        int loops() {
            int sum = 0;
            for (int cell : cells) {
                sum += cell;
            }
            return sum;
        }

        int checks(int index) {
            if (index < 0) {
                throw new IllegalArgumentException("index " + index);
            }
            return cells[index];
        }

        int calls(int index) {
            return index < 0 ? loops() : 0;
        }

        int[] allocates() {
            return new int[cells.length];
        }

        int locks() {
            synchronized (cells) {
                return cells[0];
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"reads, true", "loops, true", "checks, true", "calls, false", "allocates, false", "locks, false"})
    void aLeafOnlyCallsOrAllocatesInOrderToThrow(String method, boolean leaf) throws IOException {
        MethodFacts facts = new MethodFacts();
        ClassVisitor scan = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                return name.equals(method) ? new MethodScanner(facts, /* isStatic= */ false, Optional.empty()) : null;
            }
        };
        try (InputStream classFile = Sample.class.getResourceAsStream("MethodScannerTest$Sample.class")) {
            new OffsetReader(classFile.readAllBytes()).accept(scan, 0);
        }

        assertThat(facts.maxLocals).isPositive();
        assertThat(facts.isLeaf()).isEqualTo(leaf);
    }
}
