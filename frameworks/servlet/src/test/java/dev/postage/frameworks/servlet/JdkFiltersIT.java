package dev.postage.frameworks.servlet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Row;
import dev.postage.frameworks.ServiceRun;
import dev.postage.frameworks.Work;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdkFiltersIT {

    @Test
    void failsARequestOnlyIfAnExceptionEscapesFromAllFilters(@TempDir Path folder) throws Exception {
        assertThat(new ServiceRun(Shop.class).rows(folder))
                .containsOnly(
                        entry("GET /recovers", Row.each(Clients.TIMES, 10)),
                        entry("GET /refuses (failed)", Row.each(Clients.TIMES, 10)));
    }

    static final class Shop {
        public static void main(String[] arguments) throws Exception {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/recovers", exchange -> refuse()).getFilters().add(new Fallback());
            server.createContext("/refuses", HttpExchange::close)
                    .getFilters()
                    .add(Filter.beforeHandler("guard", exchange -> refuse()));
            server.start();
            int port = server.getAddress().getPort();
            Clients.send(port, "204 GET /recovers");
            for (int i = 0; i < Clients.TIMES; i++) {
                try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    socket.getOutputStream().write("GET /refuses HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    socket.getInputStream().readAllBytes();
                }
            }
        }

        private static void refuse() {
            Work.times(10);
            throw new IllegalStateException("out of stock");
        }
    }

    private static final class Fallback extends Filter {
        @Override
        public void doFilter(HttpExchange exchange, Chain chain) throws IOException {
            try {
                chain.doFilter(exchange);
            } catch (IllegalStateException e) {
                exchange.sendResponseHeaders(204, -1);
            }
        }

        @Override
        public String description() {
            return "fallback";
        }
    }
}
