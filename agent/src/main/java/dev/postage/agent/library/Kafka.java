package dev.postage.agent.library;

import java.util.List;

/** Kafka's producer stamps a batch on the calling thread, and its sender thread waits until {@code linger.ms} after that. */
final class Kafka implements Library {

    static final String CONSUMER_PACKAGE = "org/apache/kafka/clients/consumer/";
    static final String RECORD = CONSUMER_PACKAGE + "ConsumerRecord";

    @Override
    public String name() {
        return "Kafka";
    }

    @Override
    public List<DeadlineClock> deadlineClocks() {
        return List.of(new DeadlineClock(
                new ClassPattern("*/kafka/clients/producer/*"),
                new ClassPattern("*/kafka/common/utils/Time"),
                "milliseconds"));
    }
}
