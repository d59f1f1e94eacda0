package dev.postage.calibration.workload;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A loopback connection whose other end is read and discarded by a thread of its own, which is not measured. */
public final class Sink implements Closeable {
    private final Socket socket;

    /** Connects to a new listener on a free loopback port. */
    public Sink() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            socket = new Socket(listener.getInetAddress(), listener.getLocalPort());
            socket.setTcpNoDelay(true);
            Socket peer = listener.accept();
            Thread reader = new Thread(() -> discard(peer), "sink");
            reader.setDaemon(true);
            reader.start();
        }
    }

    /** The end to write to. */
    public Socket socket() {
        return socket;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private static void discard(Socket peer) {
        try (peer) {
            peer.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
