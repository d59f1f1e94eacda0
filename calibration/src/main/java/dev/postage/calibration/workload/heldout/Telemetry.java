package dev.postage.calibration.workload.heldout;

import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.OutputStream;
import java.util.List;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.Logger;
import org.apache.logging.log4j.core.Appender;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.appender.OutputStreamAppender;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.config.NullConfiguration;
import org.apache.logging.log4j.core.layout.PatternLayout;

/** Logging with Log4j 2 and metrics with Micrometer. */
final class Telemetry {

    private Telemetry() {}

    static Workload log4j() {
        LoggerContext context = log4jContext();
        Logger logger = context.getLogger("com.example.shop.billing.InvoiceListener");
        List<Order> orders = Samples.smallOrders();
        Workload logging = index -> {
            Order order = orders.get(index);
            logger.info("Billed {} for order {} ({})", order.customer(), order.id(), order.note());
            return logger.isInfoEnabled() ? order.id() : 0;
        };
        return logging.closing(context::stop);
    }

    static Workload micrometer() {
        MeterRegistry registry = new SimpleMeterRegistry();
        List<Order> orders = Samples.smallOrders();
        Workload recording = index -> {
            Order order = orders.get(index);
            String shipping = order.express() ? "express" : "standard";
            registry.counter("orders.received", "shipping", shipping, "region", "north")
                    .increment();
            registry.summary("orders.lines", "shipping", shipping)
                    .record(order.lines().size());
            return registry.timer("orders.handling", "shipping", shipping).recordCallable(order::id);
        };
        return recording.closing(registry::close);
    }

    private static LoggerContext log4jContext() {
        Appender appender = OutputStreamAppender.newBuilder()
                .setName("null")
                .setTarget(OutputStream.nullOutputStream())
                .setLayout(PatternLayout.newBuilder()
                        .withPattern("%d %-5p [%t] %c{1.} - %m%n")
                        .build())
                .build();
        appender.start();
        LoggerContext context = new LoggerContext("calibration");
        context.start(new NullConfiguration());
        LoggerConfig root = context.getConfiguration().getRootLogger();
        root.getAppenders().keySet().forEach(root::removeAppender);
        root.addAppender(appender, null, null);
        root.setLevel(Level.INFO);
        return context;
    }
}
