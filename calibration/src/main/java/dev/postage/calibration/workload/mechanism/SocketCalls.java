package dev.postage.calibration.workload.mechanism;

import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Sink;
import dev.postage.calibration.workload.Workload;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/** System calls on loopback sockets. */
final class SocketCalls {

    private SocketCalls() {}

    static Workload write(int meanBytes) throws IOException {
        Sink sink = new Sink();
        OutputStream out = sink.socket().getOutputStream();
        List<byte[]> payloads = Samples.payloads(meanBytes);
        Workload writing = index -> {
            out.write(payloads.get(index));
            return payloads.get(index).length;
        };
        return writing.closing(sink);
    }

    static Workload connect() throws IOException {
        ServerSocket listener = new ServerSocket(0, 16, InetAddress.getLoopbackAddress());
        Workload connecting = index -> {
            try (Socket client = new Socket(listener.getInetAddress(), listener.getLocalPort());
                    Socket accepted = listener.accept()) {
                // A reset frees the port at once. An orderly close would use up all ports within seconds.
                accepted.setSoLinger(true, 0);
                return client.isConnected() ? 1 : 0;
            }
        };
        return connecting.closing(listener);
    }
}
