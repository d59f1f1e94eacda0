package dev.postage.agent.traces.kafka.common.utils;

/** Has the name of Kafka's clock, as a relocated copy would. */
public interface Time {
    /** The date, in milliseconds since 1970. */
    long milliseconds();
}
