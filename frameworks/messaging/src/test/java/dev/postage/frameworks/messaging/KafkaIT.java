package dev.postage.frameworks.messaging;

import static dev.postage.frameworks.messaging.PlainConsumers.RECORDS;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.frameworks.Row;
import dev.postage.frameworks.ServiceRun;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

class KafkaIT {

    private static final EmbeddedKafkaKraftBroker BROKER = new EmbeddedKafkaKraftBroker(
            1, 1, "loop", "each", "stream", "nested", "failing", "pool", "queue", "later", "chain");

    @TempDir
    Path folder;

    @BeforeAll
    static void fillTopics() throws Exception {
        BROKER.brokerProperty("offsets.topic.num.partitions", "1").afterPropertiesSet();
        Map<String, Object> settings = Map.of("bootstrap.servers", BROKER.getBrokersAsString());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (String topic : BROKER.getTopics()) {
                for (int i = 0; i < RECORDS; i++) {
                    producer.send(new ProducerRecord<>(topic, "tea")).get();
                }
            }
        }
    }

    @AfterAll
    static void stopBroker() {
        BROKER.destroy();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tree=off", "tree=on"})
    void countsEachRecordOnceHoweverItIsRead(String option) throws Exception {
        ServiceRun run = new ServiceRun(PlainConsumers.class, BROKER.getBrokersAsString()).option(option);

        Map<String, Row> rows = run.rows(folder);
        assertThat(rows.remove(PlainConsumers.class.getName() + ".startLater")).isNotNull();
        assertThat(rows)
                .containsOnly(
                        entry("Kafka loop", Row.each(RECORDS, 10)),
                        entry("Kafka each", Row.each(RECORDS, 10)),
                        entry("Kafka stream", Row.each(RECORDS, 20)),
                        entry("Kafka nested", Row.each(RECORDS, 13)),
                        entry("Kafka failing", Row.each(RECORDS / 2, 10)),
                        entry("Kafka failing (failed)", Row.each(RECORDS / 2, 10)),
                        entry("Kafka pool", Row.each(RECORDS, 100)),
                        entry("Kafka chain", Row.each(RECORDS, 10)),
                        entry("Kafka later", Row.each(RECORDS, 10)),
                        entry("Kafka queue", Row.each(RECORDS, 10)));
    }

    @Test
    void givesListenersAndJobsOneRowEach() throws Exception {
        assertThat(new ServiceRun(SpringListeners.class, BROKER.getBrokersAsString()).rows(folder))
                .containsOnly(
                        entry("single", Row.each(RECORDS, 1_110)),
                        entry("Kafka stream", Row.each(RECORDS, 100)),
                        entry("Kafka nested", Row.each(RECORDS, 100)),
                        entry(SpringListeners.Typed.class.getName() + ".receive", Row.each(RECORDS, 100)),
                        entry("batch", Row.each(RECORDS / 4, 440)),
                        entry(SpringListeners.class.getName() + ".clean (failed)", Row.each(2, 1_110)));
    }
}
