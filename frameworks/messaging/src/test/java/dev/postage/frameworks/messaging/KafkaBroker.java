package dev.postage.frameworks.messaging;

import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/** An embedded broker whose topics have {@link PlainConsumers#RECORDS} records each. */
final class KafkaBroker {

    private final EmbeddedKafkaKraftBroker broker;

    KafkaBroker(String... topics) throws InterruptedException, ExecutionException {
        broker = new EmbeddedKafkaKraftBroker(1, 1, topics);
        broker.brokerProperty("offsets.topic.num.partitions", "1");
        broker.brokerProperty("group.initial.rebalance.delay.ms", "0");
        broker.afterPropertiesSet();
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.getBrokersAsString());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (String topic : topics) {
                for (int i = 0; i < PlainConsumers.RECORDS; i++) {
                    producer.send(new ProducerRecord<>(topic, "tea")).get();
                }
            }
        }
    }

    String address() {
        return broker.getBrokersAsString();
    }

    void stop() {
        broker.destroy();
    }
}
