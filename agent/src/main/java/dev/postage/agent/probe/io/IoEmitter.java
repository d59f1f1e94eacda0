package dev.postage.agent.probe.io;

import dev.postage.agent.boot.PostageIo;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;

/** Finds the calls in one class that do I/O, and emits the code that counts them. */
final class IoEmitter implements MetricEmitter {
    private final String className;
    private final JdkCalls jdk;
    private final NativeTable table;
    private final Natives natives;

    /**
     * @param table what native methods do when this class calls them
     * @param natives the native methods that the class declares
     */
    IoEmitter(String className, JdkCalls jdk, NativeTable table, Natives natives) {
        this.className = className;
        this.jdk = jdk;
        this.table = table;
        this.natives = natives;
    }

    @Override
    public void onEntry(MetricCode code) {
        ChannelEntries.onEntry(className, code);
        SocketEvents.onEntry(className, code);
    }

    @Override
    public void beforeCall(MetricCode code, Call call) {
        Effect effect = effectOf(code, call);
        if (effect.fits(code, call)) {
            effect.before(code, call);
            return;
        }
        String culprit = "this version of " + call.owner().replace('/', '.') + "." + call.name();
        if (effect.concerns(PostageIo.SOCKET)) {
            new Bypass(Endpoint.SOCKET, culprit).before(code, call);
        }
        if (effect.concerns(PostageIo.FILE)) {
            new Bypass(Endpoint.FILE, culprit).before(code, call);
        }
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        Effect effect = effectOf(code, call);
        if (effect.fits(code, call)) {
            effect.after(code, call);
        }
    }

    @Override
    public void onExit(MetricCode code, boolean thrown) {
        ChannelEntries.onExit(className, code);
    }

    private Effect effectOf(MetricCode code, Call call) {
        Effect effect = jdk.effectOfCall(className, code, call);
        if (effect != Effect.NONE) {
            return effect;
        }
        if (call.owner().equals(className)) {
            return natives.contains(call) ? table.effectOfOwn(call) : Effect.NONE;
        }
        // on JDK 17, the socket dispatchers borrow native methods from the file dispatcher
        boolean borrowed =
                call.owner().startsWith("sun/nio/ch/File") && call.name().endsWith("0");
        return borrowed ? table.effectOf(call) : Effect.NONE;
    }
}
