import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's client takes a message of 100 bytes into its batch, which is what it costs the thread that sends it. */
public class KafkaSend {
    /** With the current time instead, the length of each timestamp in the batch would depend on the speed of the machine. */
    private static final Long TIMESTAMP = 1_800_000_000_000L;

    static void message(KafkaProducer<String, String> producer, String order) {
        producer.send(new ProducerRecord<>("orders", null, TIMESTAMP, "acme", order));
    }

    public static void main(String[] arguments) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", arguments[1], "batch.size", 1_000_000, "linger.ms", 60_000, "acks", "1");
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.partitionsFor("orders");
        for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
            message(producer, "x".repeat(100));
        }
        // the batch is not sent: the next run has to find the same messages
        Runtime.getRuntime().exit(0);
    }
}
