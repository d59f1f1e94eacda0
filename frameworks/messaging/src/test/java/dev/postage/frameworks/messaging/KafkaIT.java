package dev.postage.frameworks.messaging;

import static dev.postage.frameworks.messaging.PlainConsumers.RECORDS;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.frameworks.Row;
import dev.postage.frameworks.ServiceRun;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class KafkaIT {

    private static KafkaBroker broker;

    @TempDir
    Path folder;

    @BeforeAll
    static void startBroker() throws Exception {
        broker = new KafkaBroker("loop", "each", "stream", "nested", "failing", "pool", "queue", "later", "chain");
    }

    @AfterAll
    static void stopBroker() {
        broker.stop();
    }

    @ParameterizedTest
    @CsvSource({"OLDEST, tree=off", "USUAL, tree=on", "LATEST, tree=off"})
    void countsEachRecordOnceHoweverItIsRead(Versions versions, String option) throws Exception {
        ServiceRun run =
                versions.run(PlainConsumers.class, folder, broker.address()).option(option);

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

    @ParameterizedTest
    @EnumSource
    void givesListenersAndJobsOneRowEach(Versions versions) throws Exception {
        assertThat(versions.run(SpringListeners.class, folder, broker.address()).rows(folder))
                .containsOnly(
                        entry("single", Row.each(RECORDS, 1_110)),
                        entry("Kafka stream", Row.each(RECORDS, 100)),
                        entry("Kafka nested", Row.each(RECORDS, 100)),
                        entry(SpringListeners.Typed.class.getName() + ".receive", Row.each(RECORDS, 100)),
                        entry("batch", Row.batched(RECORDS, 4, 110)),
                        entry("Kafka queue", Row.batched(RECORDS, 4, 101)),
                        entry(SpringListeners.class.getName() + ".clean (failed)", Row.each(2, 1_110)));
    }

    @ParameterizedTest
    @EnumSource
    void countsTheFunctionsOfCloudStreamPerMessage(Versions versions) throws Exception {
        ServiceRun run = versions.run(
                CloudFunctions.class,
                folder,
                "--spring.cloud.stream.default-binder=kafka",
                "--spring.kafka.bootstrap-servers=" + broker.address());

        assertThat(run.rows(folder))
                .containsOnly(
                        entry("Kafka loop", Row.each(RECORDS, 10)),
                        entry("Kafka each", Row.batched(RECORDS, CloudFunctions.BATCH, 10)));
    }

    @ParameterizedTest
    @EnumSource
    void givesEachSourceTopicTheWorkOfItsTopology(Versions versions) throws Exception {
        assertThat(versions.run(StreamsShop.class, folder, broker.address()).rows(folder))
                .containsOnly(
                        entry("Kafka Streams loop", Row.each(RECORDS, 111)),
                        entry("Kafka Streams each", Row.each(RECORDS, 110)),
                        entry("Kafka Streams shop-*-KSTREAM-REPARTITION-*-repartition", Row.each(2 * RECORDS, 1_000)));
    }
}
