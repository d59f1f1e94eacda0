package dev.postage.frameworks.quarkus;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Work;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/** Sends requests to its own resources. Its filter does one unit of work. */
@QuarkusMain
public class QuarkusShop implements QuarkusApplication {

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
        return 0;
    }

    /** Runs before Quarkus knows the route. */
    public static class Guard {
        @ServerRequestFilter(preMatching = true)
        public void filter() {
            Work.times(1);
        }
    }
}
