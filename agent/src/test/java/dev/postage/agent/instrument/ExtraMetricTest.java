package dev.postage.agent.instrument;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.boot.PostageCounters;
import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.instrument.metric.ClassMetrics;
import dev.postage.agent.instrument.metric.ExtraMetric;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.plan.CounterLayout;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.instrument.plan.DeliveryPoints;
import dev.postage.agent.instrument.plan.SampleDeliveryPoints;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MetricSite;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.bytebuddy.dynamic.loading.ByteArrayClassLoader;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.junit.jupiter.api.Test;

/** A new metric is one class. The two here are counted in this JVM, at a call and at an instruction. */
class ExtraMetricTest {
    private static final int CLASS_NUMBER = 7;
    private static final String NAME = Type.getInternalName(Writer.class);

    @Test
    void onlyMethodsThatCountAMetricGetASlot() throws Exception {
        byte[] classFile = classFile();
        ClassMetrics metrics = ClassMetrics.of(List.of(new BytesWritten(), new Locks()), NAME, classFile);
        DeliveryPoints none = SampleDeliveryPoints.none();
        InstrumentedClass instrumented = new ClassInstrumenter(
                        none, CountingUnit.INSTRUCTIONS, CounterLayout.PAGES, false, false, List.of())
                .instrument(classFile, metrics);
        ClassSites sites = instrumented.sites().sites();
        PostagePages.reserve(CLASS_NUMBER, sites.slots());

        run(instrumented.withClassNumber(CLASS_NUMBER));

        Map<String, Long> counts = new TreeMap<>();
        for (MetricSite site : sites.metrics()) {
            String method = sites.methods().get(site.method()).name();
            counts.put(
                    method + " " + (site.metric() - BuiltInMetric.COUNT),
                    PostageCounters.page(CLASS_NUMBER)[site.slot()]);
        }
        assertThat(counts).isEqualTo(Map.of("run 0", 2L * (3 + 40), "run 1", 2L));
    }

    @Test
    void theCacheKeyDependsOnTheMetricsThatAffectTheClassAndOnTheirOrder() throws IOException {
        byte[] classFile = classFile();
        List<List<ExtraMetric>> requests = List.of(
                List.of(),
                List.of(new Locks()),
                List.of(new Locks(), new BytesWritten()),
                List.of(new BytesWritten(), new Locks()));

        assertThat(requests)
                .map(metrics -> ByteBuffer.wrap(
                        ClassMetrics.of(metrics, NAME, classFile).cacheKey(classFile, "")))
                .doesNotHaveDuplicates()
                .startsWith(ByteBuffer.wrap(classFile));
        assertThat(ClassMetrics.of(List.of(new Locks()), "java/lang/Other", classFile)
                        .cacheKey(classFile, ""))
                .isSameAs(classFile);
    }

    private static void run(byte[] classFile) throws ReflectiveOperationException {
        ClassLoader loader = new ByteArrayClassLoader.ChildFirst(
                ExtraMetricTest.class.getClassLoader(), Map.of(Writer.class.getName(), classFile));
        ((Runnable) loader.loadClass(Writer.class.getName()).getConstructor().newInstance()).run();
    }

    private static byte[] classFile() throws IOException {
        try (InputStream in = Writer.class.getResourceAsStream("/" + NAME + ".class")) {
            return in.readAllBytes();
        }
    }

    public static final class Writer implements Runnable {
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();

        @Override
        public void run() {
            for (int i = 0; i < 2; i++) {
                synchronized (out) {
                    out.write(new byte[3], 0, 3);
                    out.write(new byte[64], 8, 40);
                }
            }
        }
    }

    private static final class BytesWritten implements ExtraMetric, MetricEmitter {
        @Override
        public String label() {
            return "bytes-written";
        }

        @Override
        public Optional<MetricEmitter> emitterFor(String className, byte[] classFile) {
            return Optional.of(this);
        }

        @Override
        public void beforeCall(MetricCode code, Call call) {
            if (call.name().equals("write") && call.descriptor().equals("([BII)V")) {
                code.visitor().visitInsn(Opcodes.DUP); // ..., length, length
                code.visitor().visitInsn(Opcodes.I2L); // ..., length, amount
                code.add(); // ..., length
            }
        }
    }

    private static final class Locks implements ExtraMetric, MetricEmitter {
        @Override
        public String label() {
            return "locks";
        }

        @Override
        public Optional<MetricEmitter> emitterFor(String className, byte[] classFile) {
            return className.startsWith("java/") ? Optional.empty() : Optional.of(this);
        }

        @Override
        public void beforeInstruction(MetricCode code, int opcode) {
            if (opcode == Opcodes.MONITORENTER) {
                code.visitor().visitInsn(Opcodes.LCONST_1); // ..., monitor, 1
                code.add(); // ..., monitor
            }
        }
    }
}
