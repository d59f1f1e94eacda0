package dev.postage.agent.probe.threads;

import dev.postage.agent.boot.PostageTimeouts;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.library.EventLoops;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;

/**
 * Counts the sleeps and timed waits that run into their limit, and the time that they asked for.
 *
 * <p>A wait that succeeds, is interrupted or has no timeout does not count. {@code Object.wait}, {@code Thread.join}
 * and {@code parkNanos} do not say why they returned, so they count if they return after their timeout. On Windows, a
 * wait that ends a timer tick early is therefore missed.
 */
public final class WaitProbe implements Probe {
    private final Optional<MetricEmitter> nativeWaits = Optional.of(new NativeWaitEmitter());
    private final Optional<MetricEmitter> epollWaits = Optional.of(new EpollWaitEmitter());

    /** Creates the probe and initialises the classes that it needs. */
    public WaitProbe() {
        PostageTimeouts.initialize();
        var unused = new JdkWaitEmitter("java/lang/Thread");
        TimedMethod.initialize();
        Items.initialize();
        EventLoops.initialize();
    }

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        if (TimedMethod.mayBeDeclaredBy(type.name())) {
            return Optional.of(new JdkWaitEmitter(type.name()));
        }
        return EventLoops.callsEpoll(type.name()) ? epollWaits : nativeWaits;
    }

    @Override
    public String problem(BuiltInMetric metric, Class<?>[] loadedClasses) {
        if (metric != BuiltInMetric.WAITS && metric != BuiltInMetric.WAIT_MICROS) {
            return "";
        }
        for (Class<?> loaded : loadedClasses) {
            String transport = EventLoops.hidesWaits(loaded.getName().replace('.', '/'));
            if (!transport.isEmpty()) {
                return "Postage cannot see the waits of " + transport
                        + ". Use the NIO or epoll transport to have them counted.";
            }
        }
        return "";
    }
}
