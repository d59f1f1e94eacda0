package dev.postage.frameworks.messaging;

import dev.postage.frameworks.Work;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;

/** A topology that merges two topics and repartitions them. Its application id is new in each run. */
final class StreamsShop {

    private static final Semaphore DONE = new Semaphore(0);

    private StreamsShop() {}

    public static void main(String[] arguments) throws Exception {
        var builder = new StreamsBuilder();
        KStream<String, String> checked = builder.<String, String>stream("loop").peek((key, value) -> Work.times(1));
        checked.merge(builder.stream("each"))
                .peek((key, value) -> Work.times(10))
                .selectKey((key, value) -> value)
                .peek((key, value) -> Work.times(100))
                .repartition()
                .foreach((key, value) -> {
                    Work.times(1_000);
                    DONE.release();
                });
        new KafkaStreams(builder.build(), settings(arguments[0])).start();
        DONE.acquire(2 * PlainConsumers.RECORDS);
    }

    private static Properties settings(String broker) {
        var settings = new Properties();
        settings.put("bootstrap.servers", broker);
        settings.put("application.id", "shop-" + UUID.randomUUID());
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        return settings;
    }
}
