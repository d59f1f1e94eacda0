package dev.postage.agent.instrument.metric;

import dev.postage.agent.instrument.classfile.ClassFileHeader;
import dev.postage.agent.instrument.counting.InstructionCounter;
import dev.postage.agent.instrument.plan.MethodPlan;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import dev.postage.agent.sites.SiteSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import net.bytebuddy.jar.asm.MethodVisitor;

/** The requested metrics that add code to one class. */
public final class ClassMetrics {
    /** For a class that no extra metric affects. */
    public static final ClassMetrics NONE = new ClassMetrics(new MetricEmitter[0], "");

    /** By metric; null for a metric that leaves the class alone. */
    private final MetricEmitter[] emitters;

    /** The indexes and labels of the metrics that add code to the class. */
    private final String identity;

    private ClassMetrics(MetricEmitter[] emitters, String identity) {
        this.emitters = emitters;
        this.identity = identity;
    }

    /**
     * Asks each metric for its emitter for a class.
     *
     * @param className internal name with slashes
     * @throws InstrumentationException if a metric cannot read the class file
     */
    public static ClassMetrics of(List<ExtraMetric> metrics, String className, byte[] classFile) {
        if (metrics.isEmpty()) {
            return NONE;
        }
        ClassFileHeader.require(classFile);
        MetricEmitter[] emitters = new MetricEmitter[metrics.size()];
        StringBuilder identity = new StringBuilder();
        for (int i = 0; i < emitters.length; i++) {
            emitters[i] = emitter(metrics.get(i), className, classFile).orElse(null);
            if (emitters[i] != null) {
                identity.append(i).append(' ').append(metrics.get(i).label()).append('\n');
            }
        }
        return identity.length() == 0 ? NONE : new ClassMetrics(emitters, identity.toString());
    }

    private static Optional<MetricEmitter> emitter(ExtraMetric metric, String className, byte[] classFile) {
        try {
            return metric.emitterFor(className, classFile);
        } catch (RuntimeException e) {
            throw ClassFileHeader.unreadable(e);
        }
    }

    /**
     * The bytes by which the class cache knows the class: the class file, followed by the options that affect only this
     * class. So one cache serves runs with different metrics and delivery points, and only the affected classes are
     * instrumented again.
     *
     * @param options the options other than the metrics; empty if there are none
     */
    public byte[] cacheKey(byte[] classFile, String options) {
        if (emitters.length == 0 && options.isEmpty()) {
            return classFile;
        }
        byte[] suffix = identity.concat(options).getBytes(StandardCharsets.UTF_8);
        byte[] key = Arrays.copyOf(classFile, classFile.length + suffix.length);
        System.arraycopy(suffix, 0, key, classFile.length, suffix.length);
        return key;
    }

    /** Tells each emitter which methods count its metric, once the class is instrumented or found in the cache. */
    public void instrumented(SiteSource source) {
        for (int i = 0; i < emitters.length; i++) {
            if (emitters[i] != null) {
                emitters[i].instrumented(methodsCounting(source.sites(), BuiltInMetric.COUNT + i));
            }
        }
    }

    private static List<MethodSite> methodsCounting(ClassSites sites, int metric) {
        List<MethodSite> methods = new ArrayList<>();
        for (MetricSite site : sites.metrics()) {
            if (site.metric() == metric) {
                methods.add(sites.methods().get(site.method()));
            }
        }
        return methods;
    }

    /**
     * The emitters for one method.
     *
     * @param probes the class's emitters of built-in metrics
     */
    public MethodMetrics ofMethod(MethodVisitor mv, MethodPlan plan, InstructionCounter count, MetricEmitter[] probes) {
        return new MethodMetrics(new MetricMethod(mv, plan, count), probes, emitters);
    }
}
