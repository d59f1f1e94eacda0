package shop;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Handles an order for each request, at as many endpoints as its argument says. It writes its port to the file {@code
 * port}.
 */
public final class Service {
    private static final Orders.Order ORDER = Orders.order(2);

    private Service() {}

    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        for (int shop = Integer.parseInt(arguments[0]); shop > 0; shop--) {
            server.createContext("/" + shop + "/orders", Service::answer);
        }
        server.start();
        Files.writeString(Path.of("port"), Integer.toString(server.getAddress().getPort()));
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add("Cents", Long.toString(Orders.handle(ORDER)));
            exchange.sendResponseHeaders(204, -1);
        }
    }
}
