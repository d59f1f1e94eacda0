/**
 * The command line for AMQP 1.0 messages, {@code postage amqp}.
 *
 * <p>May import: all AMQP packages, {@code bytes}, {@code input} and {@code json}.
 */
package dev.postage.codec.amqp.cli;
