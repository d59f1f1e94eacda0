package dev.postage.frameworks.servlet;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Work;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;

/** Plain servlets on the container that the argument names. A servlet does 10 units of work, a task 100 and the error page 1,000. */
final class ServletShop {

    private ServletShop() {}

    public static void main(String[] arguments) throws Exception {
        Backlog.start();
        Clients.send(
                Containers.start(arguments[0], (classes, context) -> install(context)),
                "200 POST /shop/orders {}",
                "200 GET /shop;v=#/products/#",
                "403 GET /shop/products/#?reject",
                "200 GET /shop/#.pdf",
                "200 GET /shop/forward",
                "200 GET /shop/async",
                "200 GET /shop/dispatch",
                "500 GET /shop/timeout",
                "500 GET /shop/broken",
                "404 GET /shop/missing/#",
                "404 GET /elsewhere/#");
    }

    private static void guard(ServletContext context) {
        var guard = context.addFilter("guard", new Guard());
        guard.setAsyncSupported(true);
        guard.addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), true, "/*");
    }

    private static void install(ServletContext context) {
        guard(context);
        for (String pattern : List.of("/orders", "/products/*", "*.pdf")) {
            map(
                    context,
                    pattern,
                    (request, response) -> response.getOutputStream()
                            .write(request.getInputStream().readAllBytes()));
        }
        map(context, "/", (request, response) -> response.sendError(404));
        map(context, "/error", (request, response) -> Work.times(990));
        map(
                context,
                "/forward",
                (request, response) -> request.getRequestDispatcher("/orders").forward(request, response));
        map(context, "/async", (request, response) -> completeLater(request.startAsync()));
        map(context, "/dispatch", (request, response) -> dispatchLater(request.startAsync()));
        // Jetty loses a timeout that expires while it is still being scheduled
        map(context, "/timeout", (request, response) -> request.startAsync().setTimeout(2_000));
        map(context, "/broken", (request, response) -> {
            throw new ServletException("out of stock");
        });
    }

    private static void completeLater(AsyncContext async) {
        async.start(() -> {
            Work.times(100);
            async.complete();
        });
    }

    private static void dispatchLater(AsyncContext async) {
        Backlog.add(() -> async.dispatch("/orders"));
    }

    private static void map(ServletContext context, String pattern, Handler handler) {
        var servlet = context.addServlet("servlet " + pattern, new HttpServlet() {
            @Override
            protected void service(HttpServletRequest request, HttpServletResponse response)
                    throws IOException, ServletException {
                Work.times(10);
                handler.handle(request, response);
            }
        });
        servlet.setAsyncSupported(true);
        servlet.addMapping(pattern);
    }

    private interface Handler {
        void handle(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException;
    }
}
