package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/** The source of a small service on the JDK's HTTP server, in a Maven project. */
record BookService(Path folder) {

    static final String JAR = "target/books.jar";

    /** Where {@link #write} puts the extra statement. */
    static final String EXTRA_LINE = "Books.order(Books.java:10)";

    /** Three requests for each n, of which two go to the same endpoint. */
    static final String LOAD =
            "curl -fsS --noproxy '*' -d x 'http://127.0.0.1:{port}/orders?[1-{n}]' 'http://127.0.0.1:{port}/books?{a,b}[1-{n}]'";

    private static final String SOURCE = """
            package shop;
            import com.sun.net.httpserver.*;
            import java.util.*;
            import java.util.concurrent.*;
            public class Books {
                record Order(int number) {}
                static final List<Order> KEPT = new LinkedList<>(); static final Semaphore ORDERED = new Semaphore(0);
                static final Executor MAIL = Executors.newSingleThreadExecutor();
                static int order(Order order) {
                    %s
                    MAIL.execute(() -> { price(); price(); price(); });
                    return 204;
                }
                static int price() { return 204; }
                public static void main(String[] arguments) throws Exception {
                    HttpServer server = HttpServer.create(new java.net.InetSocketAddress("127.0.0.1", Integer.parseInt(arguments[0])), 0);
                    Map.<String, java.util.function.IntSupplier>of(
                            "/health", () -> 204, "/books", () -> price(), "/orders", () -> order(new Order(1)), "/broken", () -> 500,
                            "/crash", () -> { Runtime.getRuntime().halt(7); return 0; })
                        .forEach((path, status) -> server.createContext(path, exchange -> {
                            exchange.getRequestBody().readAllBytes();
                            exchange.sendResponseHeaders(status.getAsInt(), -1);
                            exchange.close();
                        }));
                    %s
                    server.start();
                    System.out.println("Open for business");
                }
            }
            """;

    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>shop</groupId><artifactId>books</artifactId><version>1</version>
              <properties><maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target></properties>
              <build><finalName>books</finalName><plugins><plugin>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration><archive><manifest><mainClass>shop.Books</mainClass></manifest></archive></configuration>
              </plugin></plugins></build>
            </project>
            """;

    /** Writes the project, with a statement that each order executes, and builds its jar. */
    void write(String extra) throws IOException {
        write(extra, "");
    }

    /** The same with a statement that runs at startup, in line 25. */
    void write(String extra, String atStartup) throws IOException {
        Path source =
                Files.createDirectories(folder.resolve("src/main/java/shop")).resolve("Books.java");
        Files.writeString(source, SOURCE.formatted(extra, atStartup));
        Files.writeString(folder.resolve("pom.xml"), POM);
        String classes = folder.resolve("target/classes").toString();
        run("javac", "-proc:none", "-cp", classes, "-d", classes, source.toString());
        run("jar", "cfe", folder.resolve(JAR).toString(), "shop.Books", "-C", classes, ".");
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
