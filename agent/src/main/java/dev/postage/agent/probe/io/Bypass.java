package dev.postage.agent.probe.io;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.library.NativeIo;
import java.util.Optional;

/**
 * I/O that the agent cannot count. The emitted code records that it really happens, so that the metrics are reported as missing
 * rather than too low. It goes before a call, or into the constructors of a class.
 */
final class Bypass extends Effect implements MetricEmitter {
    private final Endpoint endpoint;
    private final String culprit;

    /**
     * @param endpoint {@link Endpoint#SOCKET} or {@link Endpoint#FILE}
     * @param culprit completes "the socket I/O of ..."
     */
    Bypass(Endpoint endpoint, String culprit) {
        this.endpoint = endpoint;
        this.culprit = culprit;
    }

    /** The emitter for a class whose instances do I/O that is not counted; empty for other classes. */
    static Optional<MetricEmitter> onInstantiating(String className) {
        String sockets = switch (className) {
            case "sun/nio/ch/sctp/SctpChannelImpl", "sun/nio/ch/sctp/SctpMultiChannelImpl" -> "SCTP channels";
            case "java/net/PlainDatagramSocketImpl" -> "the old DatagramSocket (jdk.net.usePlainDatagramSocketImpl)";
            default -> NativeIo.hidesSockets(className);
        };
        if (!sockets.isEmpty()) {
            return Optional.of(new Bypass(Endpoint.SOCKET, sockets));
        }
        String files = NativeIo.hidesFiles(className);
        return files.isEmpty() ? Optional.empty() : Optional.of(new Bypass(Endpoint.FILE, files));
    }

    @Override
    public boolean instruments(int access, String name, String descriptor) {
        return name.equals("<init>");
    }

    @Override
    public void onEntry(MetricCode code) {
        report(code);
    }

    @Override
    void before(MetricCode code, Call call) {
        report(code);
    }

    private void report(MetricCode code) {
        code.visitor().visitLdcInsn(culprit);
        BootCalls.store(
                code, endpoint == Endpoint.SOCKET ? "uncountedSockets" : "uncountedFiles", "Ljava/lang/String;");
    }
}
