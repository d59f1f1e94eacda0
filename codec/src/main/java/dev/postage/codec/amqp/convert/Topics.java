package dev.postage.codec.amqp.convert;

/**
 * RabbitMQ's mapping between routing keys and MQTT topics. It swaps the level separator and the single-level wildcard wherever they
 * occur, even inside a word; {@code #} is the same in both.
 */
final class Topics {
    private Topics() {}

    static OctetString fromRoutingKey(OctetString key) {
        return key.replace('.', '/').replace('*', '+');
    }

    static OctetString toRoutingKey(OctetString topic) {
        return topic.replace('/', '.').replace('+', '*');
    }
}
