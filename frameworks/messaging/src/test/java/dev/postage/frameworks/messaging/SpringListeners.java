package dev.postage.frameworks.messaging;

import dev.postage.frameworks.Work;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.integration.channel.FixedSubscriberChannel;
import org.springframework.integration.kafka.inbound.KafkaMessageDrivenChannelAdapter;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.SimpleTransactionStatus;

/** Spring's Kafka listeners, and a scheduled job that runs twice. Ending a transaction takes 1,000 units of work. */
@EnableKafka
@EnableScheduling
@EnableTransactionManagement
@Import({SpringListeners.Typed.class, SpringListeners.Ledger.class})
class SpringListeners {

    private static final Semaphore DONE = new Semaphore(0);
    private static final Executor POOL = Executors.newFixedThreadPool(2);

    public static void main(String[] arguments) throws Exception {
        System.setProperty("broker", arguments[0]);
        // groups remember what an earlier run has read
        System.setProperty("run", UUID.randomUUID().toString());
        var context = new AnnotationConfigApplicationContext(SpringListeners.class);
        DONE.acquire(7 * PlainConsumers.RECORDS + 4);
        context.close();
    }

    @Bean
    static ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
        var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
        factory.setConsumerFactory(
                new DefaultKafkaConsumerFactory<>(PlainConsumers.settings(System.getProperty("broker"))));
        return factory;
    }

    @Bean
    static ConcurrentMessageListenerContainer<String, String> withoutAnnotation() {
        var container = container("stream");
        container.setupMessageListener((MessageListener<String, String>) record -> task());
        return container;
    }

    @Bean
    static ConcurrentMessageListenerContainer<String, String> batchesWithoutAnnotation() {
        var container = container("queue");
        container.setupMessageListener((BatchMessageListener<String, String>) records -> {
            Work.times(records.size());
            records.forEach(record -> task());
        });
        return container;
    }

    @Bean
    static KafkaMessageDrivenChannelAdapter<String, String> integrationFlow() {
        var adapter = new KafkaMessageDrivenChannelAdapter<>(container("nested"));
        adapter.setOutputChannel(new FixedSubscriberChannel(message -> task()));
        return adapter;
    }

    private static ConcurrentMessageListenerContainer<String, String> container(String topic) {
        var container = kafkaListenerContainerFactory().createContainer(topic);
        container.getContainerProperties().setGroupId(topic + System.getProperty("run"));
        return container;
    }

    @KafkaListener(topics = "loop", groupId = "single-${run}")
    @Transactional
    public void single(ConsumerRecord<String, String> record) {
        PlainConsumers.handle(record);
        POOL.execute(SpringListeners::task);
    }

    @KafkaListener(topics = "each", groupId = "batch-${run}", batch = "true")
    void batch(List<ConsumerRecord<String, String>> records) {
        for (ConsumerRecord<String, String> record : records) {
            PlainConsumers.handle(record);
        }
        POOL.execute(() -> records.forEach(record -> task()));
    }

    @Scheduled(initialDelay = 1, fixedDelay = 3_600_000)
    @Scheduled(initialDelay = 2, fixedDelay = 3_600_000)
    @Transactional
    public void clean() {
        Work.times(10);
        POOL.execute(SpringListeners::task);
        throw new IllegalStateException("out of stock");
    }

    private static void task() {
        Work.times(100);
        DONE.release();
    }

    @KafkaListener(topics = "pool", groupId = "typed-${run}")
    static class Typed {
        @KafkaHandler
        void receive(String value) {
            task();
        }
    }

    static class Ledger implements PlatformTransactionManager {
        @Override
        public TransactionStatus getTransaction(TransactionDefinition definition) {
            return new SimpleTransactionStatus();
        }

        @Override
        public void commit(TransactionStatus status) {
            Work.times(1_000);
            DONE.release();
        }

        @Override
        public void rollback(TransactionStatus status) {
            commit(status);
        }
    }
}
