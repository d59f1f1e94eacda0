package dev.postage.junit.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.postage.junit.MessageCost;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Tests that call their own server, which prints receipts on another thread after it has answered. */
class ServerCosts {
    private static final String PRINTS = "calls(dev.postage.junit.samples.ServerCosts#print)";
    private static final int RECEIPTS = Integer.getInteger("receipts", 1);
    private static final ExecutorService PRINTER = Executors.newSingleThreadExecutor();

    private static HttpServer server;

    @BeforeAll
    static void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/health", ServerCosts::answer);
        server.createContext("/orders", exchange -> {
            answer(exchange);
            PRINTER.execute(ServerCosts::printReceipts);
        });
        server.start();
    }

    @AfterAll
    static void stop() {
        server.stop(0);
        PRINTER.shutdown();
    }

    @MessageCost(
            requests = "GET /orders",
            messages = 10,
            limits = {PRINTS + "<=+0%", "http.calls<=0"})
    void order() throws IOException {
        get("/health");
        get("/orders/7");
    }

    @MessageCost(
            requests = {"GET /health", "GET /order"},
            messages = 10)
    void misspelt() throws IOException {
        get("/health");
        get("/orders/7");
    }

    @MessageCost(requests = "*", messages = 10)
    void silent() {}

    @MessageCost(requests = "*", inside = "dev.postage.junit.samples.ServerCosts#print")
    void both() {}

    @MessageCost(limits = "http.calls<=1", messages = 10)
    void client() throws IOException {
        get("/health");
    }

    private static void get(String path) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
        assertEquals(204, ((HttpURLConnection) uri.toURL().openConnection()).getResponseCode());
    }

    private static void answer(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(204, -1);
        exchange.close();
    }

    private static void printReceipts() {
        for (int i = 0; i < RECEIPTS; i++) {
            print();
        }
    }

    private static byte[] print() {
        return new byte[64];
    }
}
