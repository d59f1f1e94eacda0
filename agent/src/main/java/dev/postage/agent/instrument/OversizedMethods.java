package dev.postage.agent.instrument;

import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.List;
import java.util.Optional;

/** Reports the built-in metrics that are incomplete because a method had no room for their code. Thread-safe. */
public final class OversizedMethods implements Probe {
    /**
     * For each metric, the alphabetically first method that lacks it, so that every run names the same one; or null.
     */
    private final String[] methods = new String[BuiltInMetric.COUNT];

    /**
     * Records the gaps of a class, given its binary name. A method that is not counted at all is reported as such, and
     * makes no metric incomplete.
     */
    public synchronized void add(String className, InstrumentedClass type) {
        List<InstrumentedClass.Gap> gaps = type.gaps();
        for (int i = 0; i < gaps.size(); i++) {
            if (type.tooLarge().contains(gaps.get(i).method())) {
                continue;
            }
            int metric = gaps.get(i).metric();
            String method = className + "#" + gaps.get(i).method();
            if (methods[metric] == null || method.compareTo(methods[metric]) < 0) {
                methods[metric] = method;
            }
        }
    }

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return Optional.empty();
    }

    @Override
    public synchronized String problem(BuiltInMetric metric, Class<?>[] loadedClasses) {
        String method = methods[metric.number()];
        return method == null
                ? ""
                : "Counting it in " + method + " would exceed the JVM's limit on the size of a method or class.";
    }
}
