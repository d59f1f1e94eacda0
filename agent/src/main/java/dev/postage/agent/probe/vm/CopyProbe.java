package dev.postage.agent.probe.vm;

import dev.postage.agent.instrument.MetricEmitter;
import dev.postage.agent.instrument.Probe;
import dev.postage.agent.instrument.ProbedClass;
import java.util.Optional;

/** Counts work that the JVM does in native code: native calls, copying and stack traces. */
public final class CopyProbe implements Probe {
    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return Optional.empty();
    }
}
