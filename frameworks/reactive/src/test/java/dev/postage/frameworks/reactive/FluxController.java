package dev.postage.frameworks.reactive;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Driver;
import dev.postage.frameworks.Work;
import io.netty.util.HashedWheelTimer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;

/** Binding an order is 10 units of work, and each step of a handler 100. */
@RestController
final class FluxController {

    private final Driver driver = new Driver();
    private final HashedWheelTimer timer = new HashedWheelTimer(1, TimeUnit.MILLISECONDS);
    private final LoopResources loops = LoopResources.create("lazy", 1, true);
    private final Flux<Long> ticks =
            Flux.interval(Duration.ofMillis(20)).onBackpressureDrop().publish().autoConnect(0);
    private final WebClient stock;

    record Order(String sku) {
        Order {
            Work.times(10);
        }
    }

    /** Two connections are too few, so one request's response lets another's call begin. */
    FluxController(int stockPort) {
        ConnectionProvider pool = ConnectionProvider.builder("stock")
                .maxConnections(2)
                .pendingAcquireMaxCount(-1)
                .build();
        stock = WebClient.builder()
                .clientConnector(
                        new ReactorClientHttpConnector(HttpClient.create(pool).runOn(loops)))
                .baseUrl("http://" + Clients.HOST + ":" + stockPort)
                .build();
    }

    static String step(Object input) {
        Work.times(100);
        return input.toString();
    }

    @GetMapping("/products/{sku}")
    String product() {
        return step("tea");
    }

    @PostMapping({"/orders", "/upload", "/http2"})
    Order place(@RequestBody Order order) {
        step(order);
        return order;
    }

    @GetMapping("/error")
    Mono<String> error() {
        return delay().then(Mono.error(new IllegalStateException("out of stock")));
    }

    @GetMapping("/never")
    Mono<String> never() {
        return Mono.<String>never().doOnCancel(() -> {
            step("cancelled");
            OtherClients.noticed();
        });
    }

    @GetMapping("/schedulers")
    Mono<String> schedulers() {
        return Mono.fromCallable(() -> step("tea"))
                .subscribeOn(Schedulers.boundedElastic())
                .publishOn(Schedulers.parallel())
                .map(FluxController::step);
    }

    @GetMapping("/delay")
    Mono<String> delay() {
        return Mono.delay(Duration.ofMillis(5)).map(FluxController::step);
    }

    @GetMapping("/future")
    Mono<String> future() {
        CompletableFuture<String> answer = new CompletableFuture<>();
        driver.later(() -> answer.complete("tea"));
        return Mono.fromFuture(answer).map(FluxController::step);
    }

    @GetMapping("/sink")
    Mono<String> sink() {
        Sinks.One<String> answer = Sinks.one();
        return Mono.zip(
                answer.asMono().map(FluxController::step),
                Mono.<String>create(sink -> driver.later(() -> {
                            answer.tryEmitValue("tea").orThrow();
                            sink.success("milk");
                        }))
                        .map(FluxController::step),
                String::concat);
    }

    @GetMapping("/shared")
    Flux<String> shared() {
        return ticks.take(2).map(FluxController::step);
    }

    @GetMapping("/stream")
    Flux<String> stream() {
        return Flux.range(0, 200).doOnNext(i -> Work.times(1)).map(Object::toString);
    }

    @GetMapping("/timers")
    Mono<String> timers() {
        return Mono.create(sink -> timer.newTimeout(
                timeout -> {
                    step("wheel");
                    var unused =
                            loops.onClient(true).schedule(() -> sink.success(step("loop")), 5, TimeUnit.MILLISECONDS);
                },
                1,
                TimeUnit.MILLISECONDS));
    }

    @GetMapping("/calls")
    Mono<String> calls() {
        return stock.post()
                .uri("/stock/tea")
                .body(Mono.fromCallable(() -> step("body")), String.class)
                .retrieve()
                .bodyToMono(Order.class)
                .map(FluxController::step);
    }
}
