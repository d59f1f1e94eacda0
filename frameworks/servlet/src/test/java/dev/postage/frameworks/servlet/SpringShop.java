package dev.postage.frameworks.servlet;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Work;
import jakarta.servlet.Filter;
import java.util.concurrent.Semaphore;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** A Spring Boot service. Its first argument is the prefix of all paths, and the others go to Spring. */
@EnableAsync
@EnableAutoConfiguration
@Import({ShopController.class, SpringShop.Receipts.class})
class SpringShop {

    private static final Semaphore RECEIPTS = new Semaphore(0);

    public static void main(String[] arguments) throws Exception {
        System.setProperty("server.address", Clients.HOST);
        System.setProperty("server.port", "0");
        try (var context = SpringApplication.run(SpringShop.class, arguments)) {
            send(context.getEnvironment().getRequiredProperty("local.server.port", Integer.class), arguments[0]);
            RECEIPTS.acquire(Clients.TIMES);
        }
    }

    private static void send(int port, String base) throws Exception {
        Clients.send(
                port,
                "200 POST " + base + "/orders {\"sku\":\"tea\"}",
                "400 POST " + base + "/orders {",
                "405 DELETE " + base + "/orders",
                "200 GET " + base + "/products/#",
                "403 GET " + base + "/products/#?reject",
                "200 GET " + base + "/callable",
                "200 GET " + base + "/deferred",
                "200 GET " + base + "/future",
                "200 GET " + base + "/forward",
                "500 GET " + base + "/broken/#",
                "200 GET " + base + "/carts/#/total",
                "200 GET " + base + "/actuator/health",
                "200 GET " + base + "/terms.txt",
                "404 GET " + base + "/missing/#");
    }

    @Bean
    Filter guard() {
        return new Guard();
    }

    @Bean
    RouterFunction<ServerResponse> carts() {
        return RouterFunctions.route()
                .GET("/carts/{id}/total", request -> {
                    Work.times(10);
                    return ServerResponse.ok().body("7");
                })
                .build();
    }

    static class Receipts {
        @Async
        public void write() {
            Work.times(100);
            RECEIPTS.release();
        }
    }
}
