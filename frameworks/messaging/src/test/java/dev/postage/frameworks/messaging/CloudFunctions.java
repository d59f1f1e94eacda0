package dev.postage.frameworks.messaging;

import dev.postage.frameworks.Work;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;

/** Two functions of Spring Cloud Stream, one of which takes batches. The arguments choose the binder and its broker. */
@EnableAutoConfiguration
class CloudFunctions {

    /** The messages do not divide evenly into such batches. */
    static final int BATCH = 5;

    private static final String STREAM = "spring.cloud.stream.";
    private static final Semaphore DONE = new Semaphore(0);

    public static void main(String[] arguments) throws Exception {
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
        boolean onKafka = arguments[0].endsWith("kafka");
        // Kafka's groups remember what an earlier run has read, and RabbitMQ's name the queue
        String run = onKafka ? UUID.randomUUID().toString() : "";
        new SpringApplicationBuilder(CloudFunctions.class)
                .properties(
                        "spring.main.web-application-type=none",
                        "spring.cloud.function.definition=single;batch",
                        STREAM + "default.content-type=application/octet-stream",
                        STREAM + "bindings.single-in-0.destination=loop",
                        STREAM + "bindings.single-in-0.group=loop" + run,
                        STREAM + "bindings.batch-in-0.destination=each",
                        STREAM + "bindings.batch-in-0.group=each" + run,
                        STREAM + "bindings.batch-in-0.consumer.batch-mode=true",
                        STREAM + "kafka.binder.consumer-properties.max.poll.records=" + BATCH,
                        STREAM + "rabbit.default.consumer.queue-name-group-only=true",
                        STREAM + "rabbit.default.consumer.bind-queue=false",
                        STREAM + "rabbit.default.consumer.declare-exchange=false",
                        STREAM + "rabbit.default.consumer.republish-to-dlq=false",
                        STREAM + "rabbit.bindings.batch-in-0.consumer.enable-batching=true",
                        STREAM + "rabbit.bindings.batch-in-0.consumer.receive-timeout=3000",
                        STREAM + "rabbit.bindings.batch-in-0.consumer.batch-size=" + BATCH)
                .run(arguments);
        DONE.acquire(2 * PlainConsumers.RECORDS);
    }

    @Bean
    Consumer<byte[]> single() {
        return body -> handle();
    }

    @Bean
    Consumer<List<byte[]>> batch() {
        return bodies -> bodies.forEach(body -> handle());
    }

    private static void handle() {
        Work.times(10);
        DONE.release();
    }
}
