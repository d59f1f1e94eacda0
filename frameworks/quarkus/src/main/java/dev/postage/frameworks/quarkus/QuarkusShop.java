package dev.postage.frameworks.quarkus;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Work;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionScoped;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/** Sends requests to its own resources. Its filter does one unit of work. */
@QuarkusMain
public class QuarkusShop implements QuarkusApplication {

    @Inject
    Jobs jobs;

    @Override
    public int run(String... arguments) throws Exception {
        Clients.send(
                ConfigProvider.getConfig().getValue("quarkus.http.port", Integer.class),
                "200 GET /api/shop/products/#",
                "200 POST /api/shop {}",
                "400 POST /api/shop {",
                "404 GET /missing/#",
                "500 GET /api/shop/error",
                "200 GET /api/shop/virtual",
                "200 GET /api/shop/delay",
                "200 GET /api/shop/emitter",
                "200 GET /api/shop/ticks",
                "200 GET /api/shop/branches/#/hours");
        for (int i = 0; i < Clients.TIMES; i++) {
            jobs.clean();
        }
        return 0;
    }

    /** The job does 10 units of work, and its commit 1,000. */
    @Singleton
    public static class Jobs {
        @Scheduled(every = "${clean.every:off}")
        @Transactional
        void clean() {
            Work.times(10);
        }

        void commits(@Observes @BeforeDestroyed(TransactionScoped.class) Object transaction) {
            Work.times(1_000);
        }
    }

    /** Runs before Quarkus knows the route. */
    public static class Guard {
        @ServerRequestFilter(preMatching = true)
        public void filter() {
            Work.times(1);
        }
    }
}
