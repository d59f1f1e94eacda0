package dev.postage.frameworks.servlet;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Work;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.ext.Provider;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** A JAX-RS application. A resource method does 10 units of work, a task 100 and the response filter 1,000. */
public final class RestShop extends Application {

    private static final Executor POOL = Executors.newFixedThreadPool(2);

    static void send(int port, boolean canSuspend) throws Exception {
        Clients.send(
                port,
                "200 GET /shop/api/orders",
                "200 GET /shop/api/orders/#",
                "200 GET /shop/api/orders/#/lines/#",
                "409 GET /shop/api/orders/#/refund",
                "404 GET /shop/api/missing/#");
        if (canSuspend) {
            Backlog.start();
            Clients.send(port, "200 GET /shop/api/orders/#/receipt", "200 GET /shop/api/orders/#/news");
        }
    }

    @Override
    public Set<Class<?>> getClasses() {
        return Set.of(Orders.class, Audit.class);
    }

    @Path("orders")
    public static final class Orders {
        @GET
        public String all() {
            return answer(10);
        }

        @GET
        @Path("{id}")
        public String one() {
            return answer(10);
        }

        @Path("/{id}/lines/")
        public Lines lines() {
            return new Lines();
        }

        @GET
        @Path("{id}/receipt")
        public void receipt(@Suspended AsyncResponse response) {
            POOL.execute(() -> response.resume(answer(100)));
        }

        @GET
        @Path("{id}/news")
        public void news(@Suspended AsyncResponse response) {
            Backlog.add(() -> response.resume("none"));
        }

        @GET
        @Path("{id}/refund")
        public String refund() {
            Work.times(10);
            throw new WebApplicationException(409);
        }
    }

    @Path("ignored")
    public static final class Lines {
        @GET
        @Path("{line}")
        public String one() {
            return answer(10);
        }
    }

    @Provider
    public static final class Audit implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            Work.times(1_000);
        }
    }

    private static String answer(int units) {
        Work.times(units);
        return "tea";
    }
}
