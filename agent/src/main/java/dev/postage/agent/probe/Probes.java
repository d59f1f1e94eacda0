package dev.postage.agent.probe;

import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.probe.io.HttpProbe;
import dev.postage.agent.probe.io.IoProbe;
import dev.postage.agent.probe.io.SocketRegistry;
import dev.postage.agent.probe.sql.LookUpProbe;
import dev.postage.agent.probe.sql.SqlProbe;
import dev.postage.agent.probe.threads.HandoffProbe;
import dev.postage.agent.probe.threads.LockProbe;
import dev.postage.agent.probe.threads.SharedLockProbe;
import dev.postage.agent.probe.threads.WaitProbe;
import dev.postage.agent.probe.vm.CopyProbe;
import dev.postage.agent.probe.vm.DirectMemoryProbe;
import dev.postage.agent.probe.vm.ExceptionProbe;
import dev.postage.agent.probe.vm.IntrinsicProbe;
import dev.postage.agent.probe.vm.JdkMethodCheck;
import dev.postage.agent.probe.vm.NativeAmountProbe;
import dev.postage.agent.probe.vm.NativeCallProbe;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.RequestedMetric;
import dev.postage.agent.sites.SiteRegistry;
import java.util.ArrayList;
import java.util.List;

/** The probes that count the built-in metrics. A new probe is registered here. */
public final class Probes {
    private Probes() {}

    /** Creates all probes. */
    public static List<Probe> all() {
        return List.of(
                new IoProbe(),
                new SqlProbe(),
                new LookUpProbe(),
                new HttpProbe(),
                new WaitProbe(),
                new HandoffProbe(),
                new LockProbe(),
                new SharedLockProbe(),
                new NativeCallProbe(),
                new CopyProbe(),
                new IntrinsicProbe(),
                new NativeAmountProbe(),
                new DirectMemoryProbe(),
                new ExceptionProbe());
    }

    /** Creates the probe that counts nothing, but reports the metrics whose methods this release of the JDK lacks. */
    public static Probe jdkCheck(int release, boolean outsideIntrinsics) {
        return new JdkMethodCheck(release, outsideIntrinsics);
    }

    /** Lets the probes register items that are only known at run time. Must be called before anything is instrumented. */
    public static void registerItemsIn(SiteRegistry registry) {
        SocketRegistry.install(registry);
    }

    /** The built-in metrics followed by the requested ones, each at the index that is its number. */
    public static List<RequestedMetric> numbered(List<Probe> probes, List<? extends RequestedMetric> requested) {
        List<RequestedMetric> metrics = new ArrayList<>();
        for (BuiltInMetric metric : BuiltInMetric.values()) {
            metrics.add(new Probed(metric, probes));
        }
        metrics.addAll(requested);
        return metrics;
    }

    private static final class Probed implements RequestedMetric {
        private final BuiltInMetric metric;
        private final List<Probe> probes;

        Probed(BuiltInMetric metric, List<Probe> probes) {
            this.metric = metric;
            this.probes = probes;
        }

        @Override
        public String label() {
            return metric.label();
        }

        @Override
        public String problem(Class<?>[] loadedClasses) {
            for (Probe probe : probes) {
                String problem = probe.problem(metric, loadedClasses);
                if (!problem.isEmpty()) {
                    return problem;
                }
            }
            return "";
        }
    }
}
