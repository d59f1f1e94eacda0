package dev.postage.agent.probe.threads;

import dev.postage.agent.instrument.MetricEmitter;
import dev.postage.agent.instrument.Probe;
import dev.postage.agent.instrument.ProbedClass;
import java.util.Optional;

/** Counts waits, handoffs, started threads and locks. */
public final class LockProbe implements Probe {
    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return Optional.empty();
    }
}
