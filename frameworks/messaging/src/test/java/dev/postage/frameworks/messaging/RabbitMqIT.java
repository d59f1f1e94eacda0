package dev.postage.frameworks.messaging;

import static dev.postage.frameworks.messaging.RabbitShop.MESSAGES;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Row;
import dev.postage.frameworks.ServiceRun;
import java.nio.file.Path;
import java.util.Map;
import org.apache.qpid.server.SystemLauncher;
import org.apache.qpid.server.SystemLauncherListener;
import org.apache.qpid.server.model.Broker;
import org.apache.qpid.server.model.SystemConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** RabbitMQ's client, against an embedded Qpid broker. */
class RabbitMqIT {

    private static final Path CONFIGURATION =
            Path.of("../../fixtures/src/main/resources/dev/postage/fixtures/broker/embedded-broker.json");

    private static SystemLauncher launcher;
    private static SystemConfig<?> system;

    @BeforeAll
    static void startBroker(@TempDir Path folder) throws Exception {
        launcher = new SystemLauncher(new SystemLauncherListener.DefaultSystemLauncherListener() {
            @Override
            public void onContainerResolve(SystemConfig<?> resolved) {
                system = resolved;
            }
        });
        launcher.startup(Map.of(
                SystemConfig.TYPE,
                "Memory",
                SystemConfig.INITIAL_CONFIGURATION_LOCATION,
                CONFIGURATION.toUri().toString(),
                SystemConfig.CONTEXT,
                Map.of("qpid.work_dir", folder.toString())));
    }

    @AfterAll
    static void stopBroker() {
        launcher.shutdown();
    }

    @ParameterizedTest
    @EnumSource
    void namesConsumersByQueueAndLeavesListenersTheirRows(Versions versions, @TempDir Path folder) throws Exception {
        assertThat(versions.run(RabbitShop.class, folder, Integer.toString(port()))
                        .rows(folder))
                .containsOnly(
                        entry("RabbitMQ orders", Row.each(MESSAGES, 110)),
                        entry("RabbitMQ refunds", Row.each(MESSAGES, 110)),
                        entry("RabbitMQ tmp_*", Row.each(2 * MESSAGES, 110)),
                        entry("RabbitMQ broken (failed)", Row.each(MESSAGES, 110)),
                        entry("RabbitMQ lambda", Row.each(MESSAGES, 110)),
                        entry("RabbitMQ news.anonymous.* (failed)", Row.each(MESSAGES, 110)),
                        entry(RabbitShop.Typed.class.getName() + ".receive", Row.each(MESSAGES, 110)),
                        entry("simple", Row.each(MESSAGES, 110)),
                        entry("direct", Row.each(MESSAGES, 110)),
                        entry("batch", Row.batched(MESSAGES, RabbitShop.BATCH, 110)),
                        entry("RabbitMQ bulk", Row.batched(MESSAGES, RabbitShop.BATCH, 110)));
    }

    @Test
    void countsTheFunctionsOfCloudStreamPerMessage(@TempDir Path folder) throws Exception {
        var broker = new ConnectionFactory();
        broker.setHost(Clients.HOST);
        broker.setPort(port());
        try (Connection connection = broker.newConnection()) {
            RabbitShop.fill(connection.createChannel(), "loop");
            RabbitShop.fill(connection.createChannel(), "each");
        }
        ServiceRun run = new ServiceRun(
                CloudFunctions.class,
                "--spring.cloud.stream.default-binder=rabbit",
                "--spring.rabbitmq.addresses=" + Clients.HOST + ":" + port());

        assertThat(run.rows(folder))
                .containsOnly(
                        entry("RabbitMQ loop", Row.each(MESSAGES, 10)),
                        entry("RabbitMQ each", Row.batched(MESSAGES, CloudFunctions.BATCH, 10)));
    }

    private static int port() {
        return ((Broker<?>) system.getContainer()).getPorts().iterator().next().getBoundPort();
    }
}
