package dev.postage.agent.metrics;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.instrument.metric.ExtraMetric;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.library.ClassPrefixes;
import java.util.Optional;
import net.bytebuddy.jar.asm.Opcodes;

/** Counts the calls of the methods that are split by line, because a call path alone has no number of calls. */
public final class EntriesMetric implements ExtraMetric, MetricEmitter {
    private final ClassPrefixes classes;

    public EntriesMetric(ClassPrefixes classes) {
        this.classes = classes;
    }

    @Override
    public String label() {
        return InclusiveCost.ENTRIES;
    }

    @Override
    public Optional<MetricEmitter> emitterFor(String className, byte[] classFile) {
        return classes.contains(className) && !className.contains("$$Lambda") ? Optional.of(this) : Optional.empty();
    }

    @Override
    public boolean instruments(int access, String name, String descriptor) {
        return !name.equals("<clinit>") && (access & Opcodes.ACC_BRIDGE) == 0;
    }

    @Override
    public void onEntry(MetricCode code) {
        code.visitor().visitInsn(Opcodes.LCONST_1); // 1
        code.add(); // (empty)
    }
}
