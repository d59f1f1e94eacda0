package dev.postage.frameworks.messaging;

import dev.postage.frameworks.Work;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.scheduling.annotation.Scheduled;

/** Reads one topic in each common style. A record takes 10 units of work, a task 100, and the work between batches 1,000. */
final class PlainConsumers {

    static final int RECORDS = 12;

    private static final Duration WAIT = Duration.ofMillis(100);
    private static final ExecutorService POOL = Executors.newFixedThreadPool(3);
    private static final BlockingQueue<ConsumerRecord<String, String>> QUEUE = new LinkedBlockingQueue<>();
    private static final Semaphore DEQUEUED = new Semaphore(0);

    private final KafkaConsumer<String, String> consumer;

    private PlainConsumers(String broker) {
        consumer = new KafkaConsumer<>(settings(broker));
    }

    public static void main(String[] arguments) throws Exception {
        new Thread(PlainConsumers::drainQueue).start();
        PlainConsumers consumers = new PlainConsumers(arguments[0]);
        consumers.readAll();
        ExecutorService thread = Executors.newSingleThreadExecutor();
        thread.submit(() -> consumers.startLater(thread)).get();
        thread.shutdown();
        thread.awaitTermination(1, TimeUnit.MINUTES);
        DEQUEUED.acquire(RECORDS);
        POOL.shutdown();
        POOL.awaitTermination(1, TimeUnit.MINUTES);
    }

    static Map<String, Object> settings(String broker) {
        return Map.of(
                "bootstrap.servers",
                broker,
                "auto.offset.reset",
                "earliest",
                "max.poll.records",
                4,
                "fetch.max.wait.ms",
                20,
                "key.deserializer",
                StringDeserializer.class,
                "value.deserializer",
                StringDeserializer.class);
    }

    private void readAll() {
        loop();
        read("each", batch -> batch.forEach(PlainConsumers::handle));
        read(
                "stream",
                batch -> StreamSupport.stream(batch.spliterator(), false)
                        .filter(PlainConsumers::handle)
                        .forEach(record -> handle(record)));
        read("nested", PlainConsumers::nestedLoops);
        read("failing", PlainConsumers::failOnOddOffsets);
        read("pool", batch -> batch.forEach(record -> POOL.execute(() -> Work.times(100))));
        read("chain", batch -> handleInTurn(batch.iterator()).join());
        read("queue", batch -> batch.forEach(QUEUE::add));
    }

    /** Like a coroutine that suspends, this takes each record in a task that the previous one has handed over. */
    private static CompletableFuture<Void> handleInTurn(Iterator<ConsumerRecord<String, String>> records) {
        return records.hasNext()
                ? CompletableFuture.completedFuture(handle(records.next()))
                        .thenComposeAsync(handled -> handleInTurn(records), POOL)
                : CompletableFuture.completedFuture(null);
    }

    /** A job that starts a consumer does not own its records. */
    @Scheduled
    void startLater(ExecutorService thread) {
        thread.execute(() -> read("later", batch -> batch.forEach(PlainConsumers::handle)));
    }

    private void loop() {
        consumer.assign(List.of(new TopicPartition("loop", 0)));
        int seen = 0;
        while (seen < RECORDS) {
            for (ConsumerRecord<String, String> record : consumer.poll(WAIT)) {
                handle(record);
                seen++;
            }
            Work.times(1_000);
        }
    }

    private void read(String topic, Consumer<ConsumerRecords<String, String>> style) {
        consumer.assign(List.of(new TopicPartition(topic, 0)));
        int seen = 0;
        while (seen < RECORDS) {
            ConsumerRecords<String, String> batch = consumer.poll(WAIT);
            style.accept(batch);
            seen += batch.count();
            Work.times(1_000);
        }
    }

    private static void nestedLoops(ConsumerRecords<String, String> batch) {
        for (TopicPartition partition : batch.partitions()) {
            for (ConsumerRecord<String, String> record : batch.records(partition)) {
                for (int units : List.of(1, 2)) {
                    Work.times(units);
                }
                handle(record);
            }
            Work.times(1_000);
        }
    }

    private static void failOnOddOffsets(ConsumerRecords<String, String> batch) {
        for (var records = batch.iterator(); records.hasNext(); ) {
            try {
                records.forEachRemaining(record -> {
                    if (handle(record) && record.offset() % 2 == 1) {
                        throw new IllegalStateException("out of stock");
                    }
                });
            } catch (IllegalStateException e) {
                Work.times(1_000);
            }
        }
    }

    private static void drainQueue() {
        try {
            while (true) {
                handle(QUEUE.take());
                DEQUEUED.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static boolean handle(ConsumerRecord<String, String> record) {
        Work.times(10);
        return record.value() != null;
    }
}
