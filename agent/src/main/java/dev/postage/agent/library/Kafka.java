package dev.postage.agent.library;

import java.util.List;

/** Kafka's producer stamps a batch on the calling thread, and its sender thread waits until {@code linger.ms} after that. */
final class Kafka implements Library {

    static final String ROOT = "org/apache/kafka/";
    static final String RECORD_IN_ROOT = "clients/consumer/ConsumerRecord";
    static final ClassPattern RECORD = new ClassPattern(ROOT + RECORD_IN_ROOT).withCopies();
    static final ClassPattern CONSUMER_PACKAGE = new ClassPattern(ROOT + "clients/consumer/*").withCopies();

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
