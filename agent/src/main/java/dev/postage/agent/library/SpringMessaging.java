package dev.postage.agent.library;

import java.util.List;

/** The listener annotations of Spring's messaging projects. */
final class SpringMessaging implements Library {

    @Override
    public String name() {
        return "Spring";
    }

    @Override
    public List<String> listenerAnnotations() {
        return List.of(
                "Lorg/springframework/amqp/rabbit/annotation/RabbitListener;",
                "Lorg/springframework/kafka/annotation/KafkaListener;",
                "Lorg/springframework/jms/annotation/JmsListener;",
                "Lio/awspring/cloud/sqs/annotation/SqsListener;");
    }
}
