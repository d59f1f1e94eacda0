package dev.postage.frameworks.clients;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.vertx.core.Vertx;
import io.vertx.ext.web.client.WebClient;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;
import okhttp3.Call;
import okhttp3.Callback;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.apache.hc.client5.http.async.methods.SimpleRequestBuilder;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.client5.http.impl.async.HttpAsyncClients;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;
import org.apache.http.client.methods.HttpGet;

/** One method for each way to make a call. Each waits for its response. */
final class Callers {
    private static final HttpClient JDK =
            HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
    private static final OkHttpClient OK_HTTP = new OkHttpClient();
    private static final WebClient VERTX = WebClient.create(Vertx.vertx());

    private Callers() {}

    /** The agent treats these methods as tests, so it counts only their own thread. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface OneCall {}

    @OneCall
    static void jdk(URI uri) throws Exception {
        JDK.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding());
    }

    @OneCall
    static void jdkAsync(URI uri) throws Exception {
        JDK.sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding())
                .get();
    }

    @OneCall
    static void urlConnection(URI uri) throws Exception {
        uri.toURL().openStream().close();
    }

    @OneCall
    static void urlConnectionPost(URI uri) throws Exception {
        post(uri);
    }

    @OneCall
    static void urlConnectionTls(URI uri) throws Exception {
        post(uri);
    }

    @OneCall
    static void apache4(URI uri) throws Exception {
        try (var client = org.apache.http.impl.client.HttpClients.createDefault()) {
            client.execute(new HttpGet(uri)).close();
        }
    }

    @OneCall
    static void apache4Async(URI uri) throws Exception {
        try (var client = org.apache.http.impl.nio.client.HttpAsyncClients.createDefault()) {
            client.start();
            client.execute(new HttpGet(uri), null).get();
        }
    }

    @OneCall
    static void apache5(URI uri) throws Exception {
        try (var client = HttpClients.createDefault()) {
            client.execute(ClassicRequestBuilder.get(uri).build(), response -> null);
        }
    }

    @OneCall
    static void apache5Async(URI uri) throws Exception {
        try (CloseableHttpAsyncClient client = HttpAsyncClients.createDefault()) {
            client.start();
            client.execute(SimpleRequestBuilder.get(uri).build(), null).get();
        }
    }

    @OneCall
    static void apache4Minimal(URI uri) throws Exception {
        try (var client = org.apache.http.impl.client.HttpClients.createMinimal()) {
            client.execute(new HttpGet(uri)).close();
        }
    }

    @OneCall
    static void apache4AsyncMinimal(URI uri) throws Exception {
        try (var client = org.apache.http.impl.nio.client.HttpAsyncClients.createMinimal()) {
            client.start();
            client.execute(new HttpGet(uri), null).get();
        }
    }

    @OneCall
    static void apache5Minimal(URI uri) throws Exception {
        try (var client = HttpClients.createMinimal()) {
            client.execute(ClassicRequestBuilder.get(uri).build(), response -> null);
        }
    }

    @OneCall
    static void apache5AsyncMinimal(URI uri) throws Exception {
        try (CloseableHttpAsyncClient client = HttpAsyncClients.createMinimal()) {
            client.start();
            client.execute(SimpleRequestBuilder.get(uri).build(), null).get();
        }
    }

    @OneCall
    static void okHttp(URI uri) throws Exception {
        OK_HTTP.newCall(new Request.Builder().url(uri.toURL()).build())
                .execute()
                .close();
    }

    @OneCall
    static void okHttpAsync(URI uri) throws Exception {
        CompletableFuture<Response> result = new CompletableFuture<>();
        OK_HTTP.newCall(new Request.Builder().url(uri.toURL()).build()).enqueue(new Callback() {
            @Override
            public void onResponse(Call call, Response response) {
                result.complete(response);
            }

            @Override
            public void onFailure(Call call, IOException e) {
                result.completeExceptionally(e);
            }
        });
        result.get().close();
    }

    @OneCall
    static void reactorNetty(URI uri) throws Exception {
        reactor.netty.http.client.HttpClient.create()
                .followRedirect(true)
                .get()
                .uri(uri)
                .response()
                .block();
    }

    @OneCall
    static void jetty(URI uri) throws Exception {
        var client = new org.eclipse.jetty.client.HttpClient();
        client.start();
        client.GET(uri);
        client.stop();
    }

    @OneCall
    static void vertx(URI uri) throws Exception {
        VERTX.getAbs(uri.toString())
                .send()
                .toCompletionStage()
                .toCompletableFuture()
                .get();
    }

    @OneCall
    static void grpc(URI uri) throws Exception {
        ManagedChannel channel = ManagedChannelBuilder.forAddress(uri.getHost(), uri.getPort())
                .usePlaintext()
                .build();
        ClientCalls.blockingUnaryCall(channel, CallingProgram.ECHO, CallOptions.DEFAULT, "");
        channel.shutdownNow();
    }

    private static void post(URI uri) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setDoOutput(true);
        connection.connect();
        connection.getOutputStream().write(1);
        connection.getResponseCode();
        connection.getInputStream().close();
    }
}
