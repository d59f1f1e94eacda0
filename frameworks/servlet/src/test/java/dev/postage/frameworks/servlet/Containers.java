package dev.postage.frameworks.servlet;

import dev.postage.frameworks.Clients;
import io.undertow.Handlers;
import io.undertow.Undertow;
import io.undertow.servlet.Servlets;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.api.DeploymentManager;
import io.undertow.servlet.api.ServletContainerInitializerInfo;
import io.undertow.servlet.util.ImmediateInstanceFactory;
import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.ServletException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.descriptor.web.ErrorPage;
import org.eclipse.jetty.ee10.servlet.ErrorPageErrorHandler;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Server;

/** Starts an application at {@code /shop}, with {@code /error} as the page for status 500. Each container loads only its own classes. */
final class Containers {

    private Containers() {}

    /** Returns the port. */
    static int start(String container, ServletContainerInitializer application) throws Exception {
        return switch (container) {
            case "Tomcat" -> OnTomcat.start(application);
            case "Jetty" -> OnJetty.start(application);
            default -> OnUndertow.start(application);
        };
    }

    private static final class OnTomcat {
        static int start(ServletContainerInitializer application) throws Exception {
            Tomcat tomcat = new Tomcat();
            tomcat.setPort(0);
            tomcat.getConnector().setProperty("address", Clients.HOST);
            Context context = tomcat.addContext("/shop", null);
            context.addServletContainerInitializer(application, Set.of());
            ErrorPage page = new ErrorPage();
            page.setErrorCode(500);
            page.setLocation("/error");
            context.addErrorPage(page);
            tomcat.start();
            return tomcat.getConnector().getLocalPort();
        }
    }

    private static final class OnJetty {
        static int start(ServletContainerInitializer application) throws Exception {
            Server server = new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            ServletContextHandler context = new ServletContextHandler();
            context.setContextPath("/shop");
            context.addEventListener(new Initializes(application));
            ErrorPageErrorHandler pages = new ErrorPageErrorHandler();
            pages.addErrorPage(500, "/error");
            context.setErrorHandler(pages);
            server.setHandler(context);
            server.start();
            return server.getURI().getPort();
        }
    }

    /** Jetty 9 takes no initialisers. */
    private record Initializes(ServletContainerInitializer application) implements ServletContextListener {
        @Override
        public void contextInitialized(ServletContextEvent event) {
            try {
                application.onStartup(Set.of(), event.getServletContext());
            } catch (ServletException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static final class OnUndertow {
        static int start(ServletContainerInitializer application) throws Exception {
            DeploymentInfo shop = Servlets.deployment()
                    .setDeploymentName("shop")
                    .setContextPath("/shop")
                    .setClassLoader(Containers.class.getClassLoader())
                    .addErrorPage(Servlets.errorPage("/error", 500))
                    .addServletContainerInitializer(new ServletContainerInitializerInfo(
                            application.getClass(), new ImmediateInstanceFactory<>(application), Set.of()));
            DeploymentManager manager = Servlets.defaultContainer().addDeployment(shop);
            manager.deploy();
            Undertow server = Undertow.builder()
                    .addHttpListener(0, Clients.HOST, Handlers.path().addPrefixPath("/shop", manager.start()))
                    .build();
            server.start();
            return ((InetSocketAddress) server.getListenerInfo().get(0).getAddress()).getPort();
        }
    }
}
