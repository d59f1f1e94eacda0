package dev.postage.frameworks.reactive;

import dev.postage.frameworks.Clients;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import reactor.core.publisher.Flux;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/** Clients that do what {@link Clients} cannot. Each sends {@link Clients#TIMES} requests at once. */
final class OtherClients {

    private static final Semaphore PROGRESS = new Semaphore(0);

    private OtherClients() {}

    /** A server calls this when one of the slow requests arrives, and when it is cancelled. */
    static void noticed() {
        PROGRESS.release();
    }

    static void awaitServer() {
        PROGRESS.acquireUninterruptibly(Clients.TIMES);
    }

    /** Sends half of each body to {@code /upload}, and the rest once the server is waiting for it. */
    static void uploadSlowly(int port) throws IOException {
        for (Socket socket : open(port, "POST /upload", "Content-Length: 11\r\n\r\n{\"sku\"")) {
            try (socket) {
                write(socket, ":\"a\"}");
                socket.getInputStream().readAllBytes();
            }
        }
    }

    /** Hangs up on requests for {@code /never}. */
    static void cancel(int port) throws IOException {
        for (Socket socket : open(port, "GET /never", "\r\n")) {
            socket.close();
        }
        awaitServer();
    }

    /** Posts to {@code /http2}, with many requests on each connection. */
    static void multiplex(int port) {
        HttpClient client = HttpClient.create(ConnectionProvider.builder("http2")
                        .maxConnections(2)
                        .pendingAcquireMaxCount(-1)
                        .build())
                .protocol(HttpProtocol.H2C)
                .host(Clients.HOST)
                .port(port)
                .headers(headers -> headers.set("Content-Type", "application/json"));
        Flux.range(0, Clients.TIMES)
                .flatMap(i -> client.post()
                        .uri("/http2")
                        .send((request, out) -> out.sendString(Flux.just("{", "}")))
                        .responseContent())
                .blockLast();
    }

    private static List<Socket> open(int port, String request, String rest) throws IOException {
        List<Socket> sockets = new ArrayList<>();
        for (int i = 0; i < Clients.TIMES; i++) {
            sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
            write(
                    sockets.get(i),
                    request + " HTTP/1.1\r\nHost: shop\r\nConnection: close\r\nContent-Type: application/json\r\n"
                            + rest);
        }
        awaitServer();
        return sockets;
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }
}
