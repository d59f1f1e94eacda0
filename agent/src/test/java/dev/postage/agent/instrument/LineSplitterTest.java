package dev.postage.agent.instrument;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.instrument.metric.ClassMetrics;
import dev.postage.agent.instrument.plan.CounterLayout;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.instrument.plan.Detail;
import dev.postage.agent.instrument.plan.SampleDeliveryPoints;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.junit.jupiter.api.Test;

final class LineSplitterTest {
    private final ClassInstrumenter instrumenter = new ClassInstrumenter(
            SampleDeliveryPoints.none(), CountingUnit.INSTRUCTIONS, CounterLayout.PATHS, false, false, List.of());

    @Test
    void aMethodWithoutRoomLosesOnlyItsLines() {
        InstrumentedClass split =
                instrumenter.instrument(calling("Large.java", 3_000, 2), ClassMetrics.NONE, Detail.LINES);

        assertThat(split.tooLarge()).isEmpty();
        assertThat(sites(split))
                .containsExactly("method1:1 shop.Library#call", "method1:2 shop.Library#call", "method1:2 ");
    }

    @Test
    void aGeneratedClassIsNotSplit() {
        assertThat(sites(instrumenter.instrument(calling("<generated>", 2), ClassMetrics.NONE, Detail.LINES)))
                .isEmpty();
    }

    /** Calls both kinds of constructors, and allocates its own superclass on the way. */
    static final class Basket extends ArrayList<Object> {
        private static final long serialVersionUID = 1;

        Basket() {
            this(1);
        }

        Basket(int room) {
            super(new ArrayList<>(room));
        }
    }

    @Test
    void tellsCallsOfSuperAndThisFromAllocations() throws IOException {
        try (InputStream file = Basket.class.getResourceAsStream("LineSplitterTest$Basket.class")) {
            assertThat(sites(instrumenter.instrument(file.readAllBytes(), ClassMetrics.NONE, Detail.LINES)))
                    .map(site -> site.substring(site.indexOf(' ') + 1))
                    .filteredOn(callee -> !callee.isEmpty())
                    .containsExactly("this", "java.util.ArrayList#<init>", "super");
        }
    }

    private static List<String> sites(InstrumentedClass instrumented) {
        return instrumented.sites().sites().methods().stream()
                .flatMap(method -> SourceSite.in(method.descriptor()).stream()
                        .map(site -> method.name() + ":" + site.line() + " " + site.callee()))
                .toList();
    }

    /** A class with one method for each number, which has that many lines with a call. */
    private static byte[] calling(String sourceFile, int... lines) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "Large", null, "java/lang/Object", null);
        writer.visitSource(sourceFile, null);
        for (int i = 0; i < lines.length; i++) {
            MethodVisitor mv = writer.visitMethod(Opcodes.ACC_STATIC, "method" + i, "()V", null, null);
            mv.visitCode();
            for (int line = 1; line <= lines[i]; line++) {
                Label start = new Label();
                mv.visitLabel(start);
                mv.visitLineNumber(line, start);
                mv.visitMethodInsn(Opcodes.INVOKESTATIC, "shop/Library", "call", "()V", false);
            }
            mv.visitInsn(Opcodes.RETURN);
            mv.visitMaxs(0, 0);
        }
        return writer.toByteArray();
    }
}
