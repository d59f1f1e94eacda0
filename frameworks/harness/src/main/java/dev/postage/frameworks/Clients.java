package dev.postage.frameworks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Concurrent HTTP clients that reuse their connections. */
public final class Clients {

    /** How often each request is sent. */
    public static final int TIMES = 24;

    /** Where servers must listen. */
    public static final String HOST = "127.0.0.1";

    private static final int THREADS = 16;
    private static final int TIME_LIMIT_MS = 60_000;

    private Clients() {}

    /**
     * Sends each request {@link #TIMES} times, mixed with the others.
     *
     * @param requests the expected status, the method, the path and an optional JSON body, such as {@code 200 GET /products/#}. A {@code #}
     *     in the path becomes a different number each time
     * @throws ExecutionException if a request gets another status, or no response
     */
    public static void send(int port, String... requests) throws InterruptedException, ExecutionException {
        List<Callable<byte[]>> calls = new ArrayList<>();
        for (int i = 0; i < TIMES * requests.length; i++) {
            String[] words = requests[i % requests.length].split(" ", 4);
            URI uri = URI.create("http://" + HOST + ":" + port + words[2].replace("#", Integer.toString(i)));
            calls.add(() -> exchange(Integer.parseInt(words[0]), words[1], uri, words.length > 3 ? words[3] : ""));
        }
        ExecutorService clients = Executors.newFixedThreadPool(THREADS);
        try {
            for (Future<byte[]> response : clients.invokeAll(calls)) {
                response.get();
            }
        } finally {
            clients.shutdown();
        }
    }

    private static byte[] exchange(int expected, String method, URI uri, String body) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout(TIME_LIMIT_MS);
        connection.setRequestMethod(method);
        connection.setRequestProperty("Accept", "*/*");
        if (!body.isEmpty()) {
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
            connection.getOutputStream().write(body.getBytes(UTF_8));
        }
        int status = connection.getResponseCode();
        if (status != expected) {
            throw new IOException(method + " " + uri + " returned " + status + " instead of " + expected);
        }
        try (InputStream response = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return response == null ? new byte[0] : response.readAllBytes();
        }
    }
}
