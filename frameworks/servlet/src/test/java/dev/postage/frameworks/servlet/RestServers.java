package dev.postage.frameworks.servlet;

import dev.postage.frameworks.Clients;
import jakarta.servlet.ServletContext;
import java.net.URI;
import java.util.Map;
import org.glassfish.jersey.grizzly2.httpserver.GrizzlyHttpServerFactory;
import org.glassfish.jersey.jdkhttp.JdkHttpServerFactory;
import org.glassfish.jersey.server.ResourceConfig;

/** Runs {@link RestShop}. The arguments name the implementation of JAX-RS and the server. */
final class RestServers {

    private static final Map<String, String> SERVLETS = Map.of(
            "Jersey",
            "org.glassfish.jersey.servlet.ServletContainer",
            "RESTEasy",
            "org.jboss.resteasy.plugins.server.servlet.HttpServlet30Dispatcher");

    private RestServers() {}

    public static void main(String[] arguments) throws Exception {
        URI base = URI.create("http://" + Clients.HOST + ":0/shop/api");
        int port = switch (arguments[1]) {
            case "Grizzly" ->
                GrizzlyHttpServerFactory.createHttpServer(base, ResourceConfig.forApplication(new RestShop()))
                        .getListener("grizzly")
                        .getPort();
            case "JDK" ->
                JdkHttpServerFactory.createHttpServer(base, ResourceConfig.forApplication(new RestShop()))
                        .getAddress()
                        .getPort();
            default -> Containers.start(arguments[1], (classes, context) -> install(context, arguments[0]));
        };
        RestShop.send(port, !arguments[1].equals("JDK"));
    }

    private static void install(ServletContext context, String implementation) {
        var servlet = context.addServlet("api", SERVLETS.get(implementation));
        servlet.setInitParameter("jakarta.ws.rs.Application", RestShop.class.getName());
        servlet.setInitParameter("resteasy.servlet.mapping.prefix", "/api");
        servlet.setAsyncSupported(true);
        servlet.setLoadOnStartup(1);
        servlet.addMapping("/api/*");
    }
}
