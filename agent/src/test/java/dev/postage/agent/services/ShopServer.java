package dev.postage.agent.services;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * A server whose endpoints call {@link #work} a known number of times, each with another way of handing work over. It calls itself from
 * concurrent clients. Arguments: the number of clients, the rounds of each, and the paths of a round.
 */
public final class ShopServer {

    private static final Runnable SHARED_TASK = ShopServer::work;

    private final ExecutorService pool = Executors.newFixedThreadPool(3);
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
    private final BlockingQueue<CompletableFuture<String>> questions = new LinkedBlockingQueue<>();
    private final CompletableFuture<String> snapshotTaken = new CompletableFuture<>();
    private final AtomicBoolean looping = new AtomicBoolean();
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);

    private interface Action {
        void run() throws Exception;
    }

    private ShopServer() throws IOException {}

    /** The unit of work, whose calls the tests count. */
    static void work() {}

    public static void main(String[] arguments) throws Exception {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        ShopServer shop = new ShopServer();
        shop.start();
        List<String> paths = List.of(arguments).subList(2, arguments.length);
        Callable<Void> client = () -> shop.send(Integer.parseInt(arguments[1]), paths);
        for (Future<Void> done : Executors.newCachedThreadPool()
                .invokeAll(Collections.nCopies(Integer.parseInt(arguments[0]), client))) {
            done.get();
        }
        for (ExecutorService executor : List.of(shop.timer, shop.pool)) {
            executor.shutdown();
            executor.awaitTermination(1, TimeUnit.MINUTES);
        }
        System.out.println("served");
        // a test that wants a running service keeps the input open
        System.in.readAllBytes();
        System.exit(0);
    }

    private void start() throws ReflectiveOperationException {
        ExecutorService threadPerTask = Runtime.version().feature() < 21
                ? Executors.newCachedThreadPool()
                : (ExecutorService) Executors.class
                        .getMethod("newVirtualThreadPerTaskExecutor")
                        .invoke(null);
        route("/plain", ShopServer::work);
        route("/filtered", ShopServer::work).getFilters().add(Filter.beforeHandler("works", exchange -> work()));
        route("/throws", () -> {
            work();
            throw new IllegalStateException("out of stock");
        });
        route("/submits", () -> threadPerTask.submit(SHARED_TASK).get());
        route("/forgets", () -> IntStream.range(0, 3).forEach(i -> pool.execute(SHARED_TASK)));
        route("/schedules", () -> {
            var unused = timer.schedule(() -> pool.execute(SHARED_TASK), 20, TimeUnit.MILLISECONDS);
        });
        route("/parallel", () -> IntStream.range(0, 7).parallel().forEach(i -> work()));
        route(
                "/stages",
                () -> CompletableFuture.runAsync(SHARED_TASK, pool)
                        .thenRunAsync(SHARED_TASK)
                        .get());
        route("/thread", () -> background("helper", ShopServer::work).join());
        route("/loop", this::startEventLoop);
        route("/listener", ShopServer::listen);
        route("/defers", () -> {
            var unused = snapshotTaken.thenRunAsync(() -> work(), pool);
        });
        route("/snapshot", this::takeSnapshot);
        server.createContext("/callback", this::answerLater);
        for (int i = 0; i < Integer.getInteger("routes", 0); i++) {
            route("/many/" + i + "/", ShopServer::work);
        }
        background("answers-1", this::answerQuestions);
        server.setExecutor(threadPerTask);
        server.start();
    }

    static void listen() {
        work();
    }

    private HttpContext route(String path, Action action) {
        return server.createContext(path, exchange -> {
            run(action);
            answer(exchange);
        });
    }

    private static void answer(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders("bad".equals(exchange.getRequestURI().getQuery()) ? 500 : 204, -1);
        exchange.close();
    }

    /** Asks the agent for a snapshot, as Postage does when a service is ready for its load. */
    private void takeSnapshot() throws IOException, InterruptedException {
        Path request = Files.createFile(Path.of(System.getProperty("snapshot.request")));
        while (Files.exists(request)) {
            Thread.sleep(10);
        }
        snapshotTaken.complete("taken");
    }

    private void answerLater(HttpExchange exchange) {
        CompletableFuture<String> question = new CompletableFuture<>();
        var unused = question.thenRun(SHARED_TASK).thenRun(() -> run(() -> answer(exchange)));
        questions.add(question);
    }

    private void answerQuestions() throws InterruptedException {
        while (true) {
            CompletableFuture<String> question = questions.take();
            work();
            question.complete("yes");
        }
    }

    /** As a client library does when it is first used. */
    private void startEventLoop() throws InterruptedException {
        if (looping.compareAndSet(false, true)) {
            background("event-loop", () -> {
                        try (Selector selector = Selector.open()) {
                            selector.selectNow();
                            work();
                        }
                    })
                    .join();
        }
    }

    private static Thread background(String name, Action action) {
        Thread thread = new Thread(() -> run(action), name);
        thread.start();
        return thread;
    }

    private static void run(Action action) {
        try {
            action.run();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** A path may begin with a method, and {@code #} stands for the round. */
    private Void send(int rounds, List<String> paths) throws IOException {
        for (int round = 0; round < rounds; round++) {
            for (String path : paths) {
                String line = (path.startsWith("/") ? "GET " : "") + path.replace("#", Integer.toString(round));
                try (Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(), server.getAddress().getPort())) {
                    socket.getOutputStream()
                            .write((line + " HTTP/1.1\r\nConnection: close\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
                    socket.getInputStream().read(new byte[1_000]);
                }
            }
        }
        return null;
    }
}
