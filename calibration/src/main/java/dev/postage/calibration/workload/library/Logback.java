package dev.postage.calibration.workload.library;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** One log line per message, with Logback. */
final class Logback {
    private static final String PATTERN = "%d{ISO8601} %-5level [%thread] %logger{36} - %msg%n";
    private static final int LINES_PER_FILE = 4_096;

    private Logback() {}

    static Workload toNullStream() {
        return logging(OutputStream.nullOutputStream());
    }

    /** Truncates the file now and then, as log rotation would. */
    static Workload toFile() throws IOException {
        Path path = Files.createTempFile("calibration", ".log");
        FileOutputStream file = new FileOutputStream(path.toFile(), true);
        Workload logging = logging(file);
        int[] lines = {0};
        Workload rotating = index -> {
            if (++lines[0] % LINES_PER_FILE == 0) {
                file.getChannel().truncate(0);
            }
            return logging.handle(index);
        };
        return rotating.closing(file).closing(() -> Files.delete(path));
    }

    static Workload withException() {
        Logger logger = logger(OutputStream.nullOutputStream());
        List<Order> orders = Samples.smallOrders();
        // The stack is fixed, because its depth differs between the timing and the counting harness.
        Exception failure = new IllegalStateException("The warehouse did not answer");
        failure.setStackTrace(IntStream.range(0, 30)
                .mapToObj(i -> new StackTraceElement("com.example.shop.Step" + i, "apply", "Step.java", 10 + i))
                .toArray(StackTraceElement[]::new));
        return index -> {
            logger.warn("Order {} failed", orders.get(index).id(), failure);
            return orders.get(index).id();
        };
    }

    private static Workload logging(OutputStream out) {
        Logger logger = logger(out);
        List<Order> orders = Samples.smallOrders();
        return index -> {
            Order order = orders.get(index);
            logger.info("Accepted order {} of {}: {}", order.id(), order.customer(), order.note());
            return order.id();
        };
    }

    private static Logger logger(OutputStream out) {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(PATTERN);
        encoder.start();
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.setOutputStream(out);
        appender.start();
        Logger logger = context.getLogger("com.example.shop.orders.OrderListener");
        logger.addAppender(appender);
        return logger;
    }
}
