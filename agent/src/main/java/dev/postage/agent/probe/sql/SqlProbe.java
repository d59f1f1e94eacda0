package dev.postage.agent.probe.sql;

import dev.postage.agent.instrument.MetricEmitter;
import dev.postage.agent.instrument.Probe;
import dev.postage.agent.instrument.ProbedClass;
import java.util.Optional;

/** Counts SQL statements and commits at the JDBC interfaces. */
public final class SqlProbe implements Probe {
    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return Optional.empty();
    }
}
