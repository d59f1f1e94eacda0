package dev.postage.frameworks.messaging;

import dev.postage.frameworks.Work;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Spring's Kafka listeners, and a scheduled job that runs twice. */
@EnableKafka
@EnableScheduling
class SpringListeners {

    private static final Semaphore DONE = new Semaphore(0);
    private static final Executor POOL = Executors.newFixedThreadPool(2);

    public static void main(String[] arguments) throws Exception {
        System.setProperty("broker", arguments[0]);
        var context = new AnnotationConfigApplicationContext(SpringListeners.class);
        DONE.acquire(2 * PlainConsumers.RECORDS + 2);
        context.close();
    }

    @Bean
    static ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
        var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
        factory.setConsumerFactory(
                new DefaultKafkaConsumerFactory<>(PlainConsumers.settings(System.getProperty("broker"))));
        return factory;
    }

    @KafkaListener(topics = "loop", groupId = "single")
    void single(ConsumerRecord<String, String> record) {
        PlainConsumers.handle(record);
        POOL.execute(SpringListeners::task);
    }

    @KafkaListener(topics = "each", groupId = "batch", batch = "true")
    void batch(List<ConsumerRecord<String, String>> records) {
        for (ConsumerRecord<String, String> record : records) {
            PlainConsumers.handle(record);
        }
        POOL.execute(() -> records.forEach(record -> task()));
    }

    @Scheduled(initialDelay = 1)
    @Scheduled(initialDelay = 2)
    void clean() {
        Work.times(10);
        POOL.execute(SpringListeners::task);
    }

    private static void task() {
        Work.times(100);
        DONE.release();
    }
}
