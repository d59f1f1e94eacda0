package dev.postage.frameworks.reactive;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Driver;
import dev.postage.frameworks.Work;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.List;

/** A Vert.x Web application. Its filter does one unit of work, a blocking task 10, and an answer 100. */
final class VertxShop {

    private final Vertx vertx = Vertx.vertx();
    private final Router router = Router.router(vertx);
    private final Driver driver = new Driver();

    /** Replaced regularly, so that many requests wait for the same future. */
    private volatile Promise<Void> tick = Promise.promise();

    public static void main(String[] arguments) throws Exception {
        int port = new VertxShop().start();
        Clients.send(
                port,
                "200 GET /products/#",
                "200 POST /orders {}",
                "200 GET /shops/#/hours",
                "200 GET /files/#",
                "200 GET /v#",
                "404 GET /missing/#",
                "500 GET /error",
                "200 GET /blocking",
                "200 GET /timer",
                "200 GET /future",
                "200 GET /shared");
        OtherClients.uploadSlowly(port);
        OtherClients.cancel(port);
        OtherClients.multiplex(port);
    }

    private int start() {
        router.route().handler(VertxShop::filter);
        List.of("/orders", "/upload", "/http2")
                .forEach(path ->
                        router.post(path).handler(BodyHandler.create(false)).handler(VertxShop::answer));
        router.route("/products/*").handler(RoutingContext::next);
        router.get("/products/:sku").handler(VertxShop::answer);
        router.get("/files/*").handler(VertxShop::answer);
        router.getWithRegex("/v[0-9]+").handler(VertxShop::answer);
        router.get("/error").handler(context -> context.fail(500));
        Router shop = Router.router(vertx);
        shop.get("/hours").handler(VertxShop::answer);
        router.route("/shops/:id/*").subRouter(shop);
        addAsynchronousRoutes();
        return vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, Clients.HOST)
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
    }

    private void addAsynchronousRoutes() {
        router.get("/never").handler(context -> context.response().closeHandler(closed -> OtherClients.noticed()));
        router.get("/blocking")
                .blockingHandler(context -> {
                    Work.times(10);
                    context.next();
                })
                .handler(VertxShop::answer);
        router.get("/timer").handler(context -> vertx.setTimer(5, timer -> answer(context)));
        router.get("/future").handler(context -> {
            Promise<Void> promise = Promise.promise();
            promise.future().onSuccess(done -> answer(context));
            driver.later(promise::complete);
        });
        router.get("/shared").handler(context -> tick.future().onSuccess(done -> answer(context)));
        vertx.setPeriodic(200, timer -> {
            Promise<Void> due = tick;
            tick = Promise.promise();
            due.complete();
        });
    }

    private static void filter(RoutingContext context) {
        Work.times(1);
        if (List.of("/upload", "/never").contains(context.request().path())) {
            OtherClients.noticed();
        }
        context.next();
    }

    private static void answer(RoutingContext context) {
        Work.times(100);
        context.end("tea");
    }
}
