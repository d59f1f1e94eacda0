package dev.postage.frameworks.quarkus;

import dev.postage.frameworks.Work;
import io.quarkus.virtual.threads.VirtualThreads;
import io.smallrye.common.annotation.Blocking;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;

/** Binding an order is 10 units of work, and each step of a handler 100. */
@Path("shop")
public class ShopResource {

    /** Emptied by a thread that answers for all requests, as a database driver's does. */
    private static final BlockingQueue<Runnable> ANSWERS = new LinkedBlockingQueue<>();

    static {
        var unused = Executors.newSingleThreadExecutor().submit(() -> {
            while (true) {
                ANSWERS.take().run();
                Work.times(1_000);
            }
        });
    }

    /** The executor behind {@code @RunOnVirtualThread}. Quarkus rejects that annotation in a build on JDK 17. */
    @VirtualThreads
    ExecutorService virtualThreads;

    public record Order(String sku) {
        public Order {
            Work.times(10);
        }
    }

    public static class Branch {
        @GET
        @Path("hours")
        public String hours() {
            return step("9 to 5");
        }
    }

    @GET
    @Path("products/{sku}")
    @NonBlocking
    @Produces("text/plain")
    public String product() {
        return step("tea");
    }

    @GET
    @Path("products/{sku}")
    @NonBlocking
    @Produces("text/html")
    public String productPage() {
        return product();
    }

    @POST
    @Blocking
    public Order place(Order order) {
        step(order);
        return order;
    }

    @GET
    @Path("error")
    public String error() {
        throw new IllegalStateException(step("out of stock"));
    }

    @GET
    @Path("virtual")
    public Uni<String> virtual() {
        return Uni.createFrom().item("tea").emitOn(virtualThreads).map(ShopResource::step);
    }

    @GET
    @Path("delay")
    public Uni<String> delay() {
        return Uni.createFrom()
                .item("tea")
                .onItem()
                .delayIt()
                .by(Duration.ofMillis(5))
                .map(ShopResource::step);
    }

    @GET
    @Path("emitter")
    public Uni<String> emitter() {
        return Uni.createFrom()
                .emitter(emitter -> ANSWERS.add(() -> emitter.complete("tea")))
                .map(ShopResource::step);
    }

    @GET
    @Path("ticks")
    public Multi<String> ticks() {
        return Multi.createFrom()
                .ticks()
                .every(Duration.ofMillis(5))
                .onOverflow()
                .drop()
                .select()
                .first(3)
                .map(ShopResource::step);
    }

    @Path("branches/{id}")
    public Branch branch() {
        return new Branch();
    }

    private static String step(Object input) {
        Work.times(100);
        return input.toString();
    }
}
