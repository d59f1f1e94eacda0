package dev.postage.frameworks.routers;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Driver;
import dev.postage.frameworks.Work;
import io.micronaut.context.ApplicationContext;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Error;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The filter does 1 unit of work, a controller 10, a worker or a later stage 100, and the error handler 10,000. */
@Controller("/orders")
class MicronautShop {

    private static final Driver DRIVER = new Driver();

    public static void main(String[] arguments) throws Exception {
        EmbeddedServer server = ApplicationContext.run(
                EmbeddedServer.class,
                Map.of(
                        "micronaut.server.host",
                        Clients.HOST,
                        "micronaut.server.port",
                        -1,
                        "micronaut.server.context-path",
                        "/shop"));
        Clients.send(
                server.getPort(),
                "200 GET /shop/orders/#",
                "200 POST /shop/orders {\"sku\":\"" + "x".repeat(100_000) + "\"}",
                "200 GET /shop/orders/#/receipt",
                "200 GET /shop/orders/#/news",
                "500 GET /shop/orders/#/refund",
                "404 GET /shop/missing/#");
    }

    @Get("/{id}")
    String one(String id) {
        return answer(10);
    }

    @Post
    String place(@Body Map<String, String> order) {
        return answer(10);
    }

    @Get("/{id}/receipt")
    @ExecuteOn(TaskExecutors.BLOCKING)
    String receipt(String id) {
        return answer(100);
    }

    @Get("/{id}/news")
    CompletableFuture<String> news(String id) {
        CompletableFuture<Integer> units = new CompletableFuture<>();
        CompletableFuture<String> news = units.thenApply(MicronautShop::answer);
        DRIVER.later(() -> units.complete(100));
        return news;
    }

    @Get("/{id}/refund")
    String refund(String id) {
        throw new IllegalStateException(answer(10));
    }

    @Error
    HttpResponse<String> failed(IllegalStateException cause) {
        return HttpResponse.serverError(answer(10_000));
    }

    private static String answer(int units) {
        Work.times(units);
        return "tea";
    }

    @ServerFilter("/**")
    static class Guard {
        @RequestFilter
        void check() {
            Work.times(1);
        }
    }
}
