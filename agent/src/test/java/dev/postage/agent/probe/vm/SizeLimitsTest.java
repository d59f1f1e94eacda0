package dev.postage.agent.probe.vm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.cache.InstrumentedClassCache;
import dev.postage.agent.instrument.ClassInstrumenter;
import dev.postage.agent.instrument.InstrumentedClass;
import dev.postage.agent.instrument.OversizedMethods;
import dev.postage.agent.instrument.plan.CounterLayout;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.instrument.plan.SampleDeliveryPoints;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.MetricSite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The code of a probe must not cost a method its instruction and allocation counts. */
class SizeLimitsTest {
    private final ClassInstrumenter instrumenter = new ClassInstrumenter(
            SampleDeliveryPoints.none(),
            CountingUnit.INSTRUCTIONS,
            CounterLayout.PAGES,
            false,
            false,
            List.of(new NativeCallProbe(), new CopyProbe()));

    @Test
    void aMethodWithoutRoomLosesOnlyItsProbes(@TempDir Path folder) throws IOException {
        byte[] classFile = calling(5_000, 1);
        InstrumentedClassCache recording = InstrumentedClassCache.at(folder.resolve("cache"), "key");
        recording.put(classFile, instrumenter.instrument(classFile), 0);
        recording.save();
        InstrumentedClass cached = InstrumentedClassCache.at(folder.resolve("cache"), "key")
                .find(classFile)
                .orElseThrow();
        OversizedMethods oversized = new OversizedMethods();
        oversized.add("Large", cached);

        assertThat(cached.tooLarge()).isEmpty();
        assertThat(cached.extent().methods()).isEqualTo(2);
        assertThat(cached.sites().sites().metrics()).map(MetricSite::method).containsExactly(1);
        assertThat(oversized.problem(BuiltInMetric.NATIVE_CALLS, new Class<?>[0]))
                .contains("Large#method0()V");
        assertThat(oversized.problem(BuiltInMetric.BYTES_COPIED, new Class<?>[0]))
                .isEmpty();
    }

    @Test
    void aClassWithoutRoomForMoreConstantsLosesOnlyItsProbes() {
        int[] calls = {2_000, 2_000, 2_000, 2_000, 2_000, 2_000, 2_000, 2_000};

        InstrumentedClass instrumented = instrumenter.instrument(calling(calls));

        assertThat(instrumented.extent().methods()).isEqualTo(calls.length);
        assertThat(instrumented.sites().sites().metrics()).isEmpty();
        assertThat(instrumented.gaps()).hasSize(calls.length);
    }

    /** A class with one method for each number, which calls that many different methods of a library. */
    private static byte[] calling(int... calls) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "Large", null, "java/lang/Object", null);
        for (int i = 0; i < calls.length; i++) {
            MethodVisitor mv = writer.visitMethod(Opcodes.ACC_STATIC, "method" + i, "()V", null, null);
            mv.visitCode();
            for (int call = 0; call < calls[i]; call++) {
                mv.visitMethodInsn(Opcodes.INVOKESTATIC, "shop/Library", "call" + i + "_" + call, "()V", false);
            }
            mv.visitInsn(Opcodes.RETURN);
            mv.visitMaxs(0, 0);
        }
        return writer.toByteArray();
    }
}
