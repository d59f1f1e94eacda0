package dev.postage.frameworks.messaging;

import dev.postage.frameworks.Work;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpoint;
import org.springframework.jms.config.SimpleJmsListenerContainerFactory;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.jms.listener.adapter.MessageListenerAdapter;
import org.springframework.jms.listener.adapter.MessagingMessageListenerAdapter;

/** JMS listeners of each kind, on a given connection factory and URL. A message takes 10 units of work, and its task 100. */
@EnableJms
@SuppressWarnings("UnnecessaryMethodReference") // a method reference is one of the kinds of listener under test
class JmsShop {

    static final int MESSAGES = 6;

    private static final Semaphore DONE = new Semaphore(0);
    private static final Executor POOL = Executors.newFixedThreadPool(2);
    private static final MessageListener PLAIN = new Plain();

    private static ConnectionFactory broker;
    private static Connection connection;
    private static Session session;
    private static int sent;

    public static void main(String[] arguments) throws Exception {
        broker = Class.forName(arguments[0])
                .asSubclass(ConnectionFactory.class)
                .getConstructor(String.class)
                .newInstance(arguments[1]);
        connection = broker.createConnection();
        session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
        listenWithoutSpring();
        connection.start();
        for (String queue : List.of("contained", "aware", "adapted", "polled", "pushed", "wrapped", "failing")) {
            fill(session.createQueue(queue));
        }
        var context = new AnnotationConfigApplicationContext(JmsShop.class);
        DONE.acquire(sent);
        context.close();
        connection.close();
    }

    private static void listenWithoutSpring() throws JMSException {
        listen(session.createQueue("class"), PLAIN);
        listen(session.createQueue("lambda"), message -> handle());
        listen(session.createQueue("reference"), PLAIN::onMessage);
        listen(session.createQueue("later"), message -> POOL.execute(() -> PLAIN.onMessage(message)));
        listen(session.createTopic("news"), new Plain() {
            @Override
            public void onMessage(Message message) {
                Work.times(1);
                super.onMessage(message);
            }
        });
        listen(session.createTemporaryQueue(), PLAIN);
        listen(session.createTemporaryTopic(), PLAIN);
        listen(session.createQueue("replies." + UUID.randomUUID()), PLAIN);
        listen(session.createQueue("replies." + UUID.randomUUID()), PLAIN);
    }

    private static void listen(Destination destination, MessageListener listener) throws JMSException {
        connection
                .createSession(false, Session.AUTO_ACKNOWLEDGE)
                .createConsumer(destination)
                .setMessageListener(listener);
        fill(destination);
    }

    private static void fill(Destination destination) throws JMSException {
        for (int i = 0; i < MESSAGES; i++, sent++) {
            session.createProducer(destination).send(session.createTextMessage("tea"));
        }
    }

    @Bean
    static DefaultMessageListenerContainer contained() {
        return container("contained", PLAIN);
    }

    @Bean
    static DefaultMessageListenerContainer aware() {
        return container("aware", new Aware());
    }

    @Bean
    static DefaultMessageListenerContainer adapted() {
        return container("adapted", new MessageListenerAdapter(new Pojo()));
    }

    @Bean
    static DefaultMessageListenerContainer failing() {
        return container("failing", (MessageListener) message -> {
            handle();
            throw new IllegalStateException("out of stock");
        });
    }

    private static DefaultMessageListenerContainer container(String queue, Object listener) {
        var container = new DefaultMessageListenerContainer();
        container.setConnectionFactory(broker);
        container.setDestinationName(queue);
        container.setMessageListener(listener);
        return container;
    }

    @Bean
    static DefaultJmsListenerContainerFactory jmsListenerContainerFactory() {
        var factory = new DefaultJmsListenerContainerFactory();
        factory.setConnectionFactory(broker);
        return factory;
    }

    @Bean
    static SimpleJmsListenerContainerFactory pushing() {
        var factory = new SimpleJmsListenerContainerFactory();
        factory.setConnectionFactory(broker);
        return factory;
    }

    /** Puts a listener in front of the annotated method, as tracing libraries and some providers do. */
    @Bean
    static DefaultJmsListenerContainerFactory wrapping() {
        var factory = new DefaultJmsListenerContainerFactory() {
            @Override
            public DefaultMessageListenerContainer createListenerContainer(JmsListenerEndpoint endpoint) {
                var container = super.createListenerContainer(endpoint);
                var adapter = (MessagingMessageListenerAdapter) container.getMessageListener();
                container.setMessageListener((SessionAwareMessageListener<Message>) adapter::onMessage);
                return container;
            }
        };
        factory.setConnectionFactory(broker);
        return factory;
    }

    @JmsListener(destination = "polled")
    void polled(Message message) {
        POOL.execute(() -> PLAIN.onMessage(message));
    }

    @JmsListener(destination = "pushed", containerFactory = "pushing")
    void onMessage(Message message) {
        PLAIN.onMessage(message);
    }

    @JmsListener(destination = "wrapped", containerFactory = "wrapping")
    void wrapped() {
        handle();
    }

    private static void handle() {
        Work.times(10);
        POOL.execute(() -> {
            Work.times(100);
            DONE.release();
        });
    }

    private static class Plain implements MessageListener {
        @Override
        public void onMessage(Message message) {
            handle();
        }
    }

    private static final class Aware implements SessionAwareMessageListener<TextMessage> {
        @Override
        public void onMessage(TextMessage message, Session itsSession) {
            handle();
        }
    }

    public static final class Pojo {
        public void handleMessage(String text) {
            handle();
        }
    }
}
