package dev.postage.frameworks.clients;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;

/** Has each of the {@link Callers} call a path that has moved, and then its new place. Writes the paths that its servers received. */
public final class CallingProgram {
    static final String LOG = "received.txt";
    static final MethodDescriptor<String, String> ECHO = MethodDescriptor.newBuilder(new Empty(), new Empty())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("Echo/Say")
            .build();

    private static final List<String> RECEIVED = new CopyOnWriteArrayList<>();
    private static final InetSocketAddress FREE_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private CallingProgram() {}

    public static void main(String[] arguments) throws Exception {
        HttpsServer secure = HttpsServer.create(FREE_PORT, 0);
        secure.setHttpsConfigurator(new HttpsConfigurator(SSLContext.getDefault()));
        String plain = "http://127.0.0.1:" + start(HttpServer.create(FREE_PORT, 0));
        Map<String, String> others = Map.of(
                "urlConnectionTls", "https://127.0.0.1:" + start(secure), "grpc", "http://127.0.0.1:" + startGrpc());
        for (Method caller : Callers.class.getDeclaredMethods()) {
            if (caller.isAnnotationPresent(Callers.OneCall.class)) {
                for (String path : List.of("/moved/", "/direct/", "/direct/")) {
                    caller.invoke(
                            null, URI.create(others.getOrDefault(caller.getName(), plain) + path + caller.getName()));
                }
            }
        }
        Files.write(Path.of(LOG), RECEIVED);
    }

    private static int start(HttpServer server) {
        server.createContext("/", CallingProgram::answer);
        server.start();
        return server.getAddress().getPort();
    }

    private static void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        RECEIVED.add(path);
        exchange.getRequestBody().readAllBytes();
        exchange.getResponseHeaders().add("Location", path.replace("/moved/", "/redirected/"));
        exchange.sendResponseHeaders(path.startsWith("/moved/") ? 302 : 200, -1);
        exchange.close();
    }

    static int startGrpc() throws IOException {
        ServerServiceDefinition echo = ServerServiceDefinition.builder("Echo")
                .addMethod(ECHO, ServerCalls.asyncUnaryCall((request, response) -> {
                    RECEIVED.add("/direct/grpc");
                    response.onNext(request);
                    response.onCompleted();
                }))
                .build();
        return NettyServerBuilder.forAddress(FREE_PORT)
                .addService(echo)
                .build()
                .start()
                .getPort();
    }

    private static final class Empty implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String value) {
            return InputStream.nullInputStream();
        }

        @Override
        public String parse(InputStream stream) {
            return "";
        }
    }
}
