import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/** Each order builds a path and reads the JDK's version, so its cost depends on the platform. */
public final class Shop {
    static Object kept;

    public static void main(String[] arguments) throws IOException {
        int number = Integer.parseInt(arguments[1]);
        if (arguments[0].equals("serve")) {
            serve(number);
        } else {
            orders(number);
        }
    }

    static void serve(int port) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
        server.createContext("/orders", exchange -> {
            order();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
    }

    static void orders(int count) {
        for (int i = 0; i < count; i++) {
            order();
        }
    }

    static void order() {
        kept = Path.of("orders", "open", "next.json").normalize();
        kept = System.getProperty("java.runtime.version").toUpperCase();
        kept = "edit here";
    }
}
