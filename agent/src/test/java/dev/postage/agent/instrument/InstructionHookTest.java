package dev.postage.agent.instrument;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.instrument.plan.CounterLayout;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.instrument.plan.DeliveryPoints;
import dev.postage.agent.instrument.plan.SampleDeliveryPoints;
import dev.postage.agent.sites.BuiltInMetric;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A probe can count any instruction. By call path, both passes must show it the same ones, or its counters would not fit. */
class InstructionHookTest {
    @ParameterizedTest(name = "by call path: {0}")
    @ValueSource(booleans = {false, true})
    void aProbeSeesEveryKindOfInstruction(boolean byPath) throws IOException {
        DeliveryPoints none = SampleDeliveryPoints.none();
        InstrumentedClass instrumented = new ClassInstrumenter(
                        none,
                        CountingUnit.INSTRUCTIONS,
                        byPath ? CounterLayout.PATHS : CounterLayout.PAGES,
                        false,
                        false,
                        List.of(new OpcodeProbe()))
                .instrument(classFile());

        assertThat(instrumented.sites().sites().metrics())
                .map(site -> Integer.valueOf(site.item()))
                .contains(
                        Opcodes.ARETURN,
                        Opcodes.BIPUSH,
                        Opcodes.ILOAD,
                        Opcodes.IINC,
                        Opcodes.NEW,
                        Opcodes.CHECKCAST,
                        Opcodes.MULTIANEWARRAY,
                        Opcodes.GETFIELD,
                        Opcodes.INVOKEVIRTUAL,
                        Opcodes.INVOKEDYNAMIC,
                        Opcodes.IFLE,
                        Opcodes.LDC,
                        Opcodes.TABLESWITCH,
                        Opcodes.LOOKUPSWITCH);
    }

    private static byte[] classFile() throws IOException {
        try (InputStream in =
                EveryKind.class.getResourceAsStream("/" + Type.getInternalName(EveryKind.class) + ".class")) {
            return in.readAllBytes();
        }
    }

    static final class EveryKind {
        Object text = "";

        Object choose(int choice) {
            int next = choice;
            if (next > 0) {
                next++;
            }
            return switch (next) {
                case 0 -> new int[20][20];
                case 1 -> ((String) text).trim();
                case 2 -> (Runnable) Thread::onSpinWait;
                case 3 -> new Object();
                default ->
                    switch (choice) {
                        case 1_000 -> "thousand";
                        case 1_000_000 -> "million";
                        default -> text;
                    };
            };
        }
    }

    /** Gives each opcode an item, and so a counter, of its own. */
    private static final class OpcodeProbe implements Probe, MetricEmitter {
        @Override
        public Optional<MetricEmitter> emitterFor(ProbedClass type) {
            return Optional.of(this);
        }

        @Override
        public void beforeInstruction(MetricCode code, int opcode) {
            code.increment(BuiltInMetric.LOCKS, Integer.toString(opcode));
        }
    }
}
