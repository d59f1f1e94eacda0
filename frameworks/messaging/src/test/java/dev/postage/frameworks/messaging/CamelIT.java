package dev.postage.frameworks.messaging;

import static dev.postage.frameworks.messaging.CamelShop.MESSAGES;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.frameworks.Row;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CamelIT {

    private static KafkaBroker kafka;
    private static ClassicBroker jms;

    @BeforeAll
    static void startBrokers() throws Exception {
        kafka = new KafkaBroker("orders", "bulk");
        jms = new ClassicBroker();
    }

    @AfterAll
    static void stopBrokers() throws Exception {
        kafka.stop();
        jms.stop();
    }

    @ParameterizedTest
    @EnumSource
    void givesEachRouteItsWholeWork(Versions versions, @TempDir Path folder) throws Exception {
        boolean batches = versions != Versions.OLDEST;

        Map<String, Row> rows = versions.run(
                        CamelShop.class, folder, kafka.address(), jms.url(), Boolean.toString(batches))
                .rows(folder);

        assertThat(rows.remove("Kafka bulk")).isEqualTo(batches ? Row.batched(MESSAGES, CamelShop.BATCH, 100) : null);
        assertThat(rows)
                .containsOnly(
                        entry("Camel seda:orders", Row.each(MESSAGES, 111)),
                        entry("Camel quoting", Row.each(MESSAGES, 111)),
                        entry("Camel seda:parts", Row.each(MESSAGES, 122)),
                        entry("Camel seda:retrying", Row.each(MESSAGES, 100)),
                        entry("Camel seda:failing (failed)", Row.each(MESSAGES, 100)),
                        entry("Camel timer:tick", Row.each(MESSAGES, 100)),
                        entry("JMS refunds", Row.each(MESSAGES, 111)),
                        entry("Kafka orders", Row.each(MESSAGES, 111)),
                        entry("GET /quote", Row.each(MESSAGES, 111)));
    }
}
