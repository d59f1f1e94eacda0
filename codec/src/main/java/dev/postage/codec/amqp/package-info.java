/**
 * AMQP 1.0 messages: scanning, lazy access to fields, forwarding with a changed header and annotations, storage, and
 * checksums. The bare message is never modified.
 *
 * <p>May import: {@code amqp.type}, {@code amqp.wire} and {@code bytes}.
 */
package dev.postage.codec.amqp;
