package dev.postage.agent.metrics;

import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.instrument.metric.ExtraMetric;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.library.handler.HandlerNames;
import dev.postage.agent.library.handler.OwnCode;
import java.util.Optional;
import net.bytebuddy.jar.asm.Opcodes;

/** Counts the calls of each method of the program's own code, to show which ones run once for each message of a load. */
public final class OwnCallsMetric implements ExtraMetric, MetricEmitter {
    private final OwnCode own;

    public OwnCallsMetric(OwnCode own) {
        this.own = own;
    }

    @Override
    public String label() {
        return ServiceCounts.OWN_CALLS;
    }

    @Override
    public Optional<MetricEmitter> emitterFor(String className, byte[] classFile) {
        return own.contains(className) && !HandlerNames.isLambda(className) ? Optional.of(this) : Optional.empty();
    }

    @Override
    public boolean instruments(int access, String name, String descriptor) {
        return !name.startsWith("<") && (access & Opcodes.ACC_BRIDGE) == 0;
    }

    @Override
    public void onEntry(MetricCode code) {
        code.visitor().visitInsn(Opcodes.LCONST_1); // 1
        code.add(); // (empty)
    }
}
