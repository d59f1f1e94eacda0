package dev.postage.frameworks.messaging;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.frameworks.Row;
import dev.postage.frameworks.ServiceRun;
import dev.postage.frameworks.Work;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetResetStrategy;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShadedKafkaIT {

    private static final int RECORDS = 8;

    @Test
    void countsTheRecordsOfARelocatedClient(@TempDir Path folder) throws Exception {
        ServiceRun run = new ServiceRun(Shop.class);
        run.relocating("org.apache.kafka", "shop.shaded.kafka", folder, "kafka-clients");

        assertThat(run.rows(folder)).containsOnly(entry("Kafka orders", Row.each(RECORDS, 10)));
    }

    static final class Shop {
        public static void main(String[] arguments) {
            TopicPartition orders = new TopicPartition("orders", 0);
            try (MockConsumer<String, String> consumer = new MockConsumer<>(OffsetResetStrategy.EARLIEST)) {
                consumer.assign(List.of(orders));
                consumer.updateBeginningOffsets(Map.of(orders, 0L));
                for (int offset = 0; offset < RECORDS; offset++) {
                    consumer.addRecord(new ConsumerRecord<>("orders", 0, offset, "key", "tea"));
                }
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ZERO)) {
                    Work.times(record.getClass().getName().startsWith("shop.shaded.") ? 10 : 0);
                }
            }
        }
    }
}
