package dev.postage.agent.probe.vm;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.library.JdkRelease;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;

/**
 * Counts the bytes that intrinsics process, in a JVM that leaves out their instructions. It counts in the caller, which runs
 * whether or not the JIT compiler has replaced the callee. A call that throws adds nothing.
 */
public final class IntrinsicProbe implements Probe, MetricEmitter {
    private final IntrinsicFormulas formulas = new IntrinsicFormulas(JdkRelease.running());

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return type.unit() == CountingUnit.OUTSIDE_INTRINSICS ? Optional.of(this) : Optional.empty();
    }

    @Override
    public void beforeCall(MetricCode code, Call call) {
        if (formulas.of(call).isPresent()) {
            code.saveOperands(call);
        }
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        Optional<Formula> formula = formulas.of(call);
        if (formula.isPresent()) {
            formula.get().push(code, call); // bytes
            code.add(BuiltInMetric.BYTES_PROCESSED); // (empty)
        }
    }
}
