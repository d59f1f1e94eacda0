package dev.postage.frameworks.messaging;

import static dev.postage.frameworks.messaging.RabbitShop.MESSAGES;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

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

    @Test
    void namesConsumersByQueueAndLeavesListenersTheirRows(@TempDir Path folder) throws Exception {
        int port =
                ((Broker<?>) system.getContainer()).getPorts().iterator().next().getBoundPort();

        assertThat(new ServiceRun(RabbitShop.class, Integer.toString(port)).rows(folder))
                .containsOnly(
                        entry("RabbitMQ orders", Row.each(MESSAGES, 110)),
                        entry("RabbitMQ refunds", Row.each(MESSAGES, 110)),
                        entry("RabbitMQ tmp_*", Row.each(2 * MESSAGES, 110)),
                        entry("RabbitMQ broken (failed)", Row.each(MESSAGES, 110)),
                        entry("RabbitMQ lambda", Row.each(MESSAGES, 110)),
                        entry("RabbitMQ news.anonymous.* (failed)", Row.each(MESSAGES, 110)),
                        entry(RabbitShop.Typed.class.getName() + ".receive", Row.each(MESSAGES, 110)),
                        entry("simple", Row.each(MESSAGES, 110)),
                        entry("direct", Row.each(MESSAGES, 110)));
    }
}
