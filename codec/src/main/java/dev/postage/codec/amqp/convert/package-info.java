/**
 * Converts messages to and from AMQP 0-9-1 and MQTT 5, following RabbitMQ's conversion tables. Unlike the rest of the
 * codec, it allocates objects, since it builds a new kind of message. Bodies are not parsed.
 *
 * <p>May import: {@code amqp}, {@code amqp.type}, {@code amqp.wire} and {@code bytes}.
 */
package dev.postage.codec.amqp.convert;
