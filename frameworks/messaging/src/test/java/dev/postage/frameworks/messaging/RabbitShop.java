package dev.postage.frameworks.messaging;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.impl.ForgivingExceptionHandler;
import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Work;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.springframework.amqp.core.AcknowledgeMode;
import org.springframework.amqp.core.BatchMessageListener;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.DirectRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Plain consumers, and listeners in both of Spring's containers. A message takes 10 units of work, and its task 100. */
@EnableRabbit
@Import(RabbitShop.Typed.class)
class RabbitShop {

    static final int MESSAGES = 12;
    static final int BATCH = 4;

    private static final ConnectionFactory BROKER = new ConnectionFactory();
    private static final Semaphore DONE = new Semaphore(0);
    private static final Executor POOL = Executors.newFixedThreadPool(2);

    public static void main(String[] arguments) throws Exception {
        BROKER.setHost(Clients.HOST);
        BROKER.setPort(Integer.parseInt(arguments[0]));
        BROKER.setExceptionHandler(new ForgivingExceptionHandler());
        try (Connection connection = BROKER.newConnection()) {
            consumeWithOneObject(connection.createChannel());
            consumeWithLambdas(connection.createChannel());
            for (String queue :
                    List.of("simple", "direct", "typed", "lambda", "news.anonymous.x7Yz", "bulk", "batch")) {
                fill(connection.createChannel(), queue);
            }
            var context = new AnnotationConfigApplicationContext(RabbitShop.class);
            DONE.acquire(12 * MESSAGES);
            context.close();
        }
    }

    private static void consumeWithOneObject(Channel channel) throws IOException {
        var consumer = new DefaultConsumer(channel) {
            @Override
            public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
                handle();
            }
        };
        channel.basicConsume(fill(channel, "orders"), true, "shop", consumer);
        channel.basicConsume(fill(channel, "refunds"), true, consumer);
    }

    private static void consumeWithLambdas(Channel channel) throws IOException {
        for (int i = 0; i < 2; i++) {
            channel.basicConsume(fill(channel, ""), true, (tag, message) -> handle(), tag -> {});
        }
        channel.basicConsume(
                fill(channel, "broken"),
                true,
                "shop",
                (tag, message) -> {
                    handle();
                    throw new IOException("out of stock");
                },
                tag -> {});
    }

    static String fill(Channel channel, String name) throws IOException {
        String queue = channel.queueDeclare(name, false, false, true, Map.of()).getQueue();
        for (int i = 0; i < MESSAGES; i++) {
            channel.basicPublish("", queue, null, new byte[1]);
        }
        return queue;
    }

    @Bean
    static SimpleRabbitListenerContainerFactory simpleContainers() {
        var factory = new SimpleRabbitListenerContainerFactory();
        factory.setConnectionFactory(new CachingConnectionFactory(BROKER));
        return factory;
    }

    @Bean
    static DirectRabbitListenerContainerFactory directContainers() {
        var factory = new DirectRabbitListenerContainerFactory();
        factory.setConnectionFactory(new CachingConnectionFactory(BROKER));
        return factory;
    }

    @Bean
    static SimpleMessageListenerContainer withoutAnnotation() {
        var container = new SimpleMessageListenerContainer(new CachingConnectionFactory(BROKER));
        container.setQueueNames("lambda", "news.anonymous.x7Yz");
        container.setAcknowledgeMode(AcknowledgeMode.NONE);
        container.setMessageListener(message -> {
            handle();
            if (message.getMessageProperties().getConsumerQueue().startsWith("news")) {
                throw new IllegalStateException("out of date");
            }
        });
        return container;
    }

    @Bean
    static SimpleRabbitListenerContainerFactory batchContainers() {
        var factory = simpleContainers();
        factory.setBatchListener(true);
        factory.setConsumerBatchEnabled(true);
        factory.setBatchSize(BATCH);
        factory.setReceiveTimeout(3_000L);
        return factory;
    }

    @Bean
    static SimpleMessageListenerContainer batchesWithoutAnnotation() {
        var container = batchContainers().createListenerContainer();
        container.setQueueNames("bulk");
        container.setMessageListener((BatchMessageListener) messages -> messages.forEach(message -> handle()));
        return container;
    }

    @RabbitListener(queues = "batch", containerFactory = "batchContainers")
    void batch(List<Message> messages) {
        messages.forEach(message -> handle());
    }

    @RabbitListener(queues = "typed", containerFactory = "directContainers")
    static class Typed {
        @RabbitHandler(isDefault = true)
        void receive(byte[] body) {
            handle();
        }
    }

    @RabbitListener(queues = "simple", containerFactory = "simpleContainers")
    void simple() {
        handle();
    }

    @RabbitListener(queues = "direct", containerFactory = "directContainers")
    void direct() {
        handle();
    }

    private static void handle() {
        Work.times(10);
        POOL.execute(() -> {
            Work.times(100);
            DONE.release();
        });
    }
}
