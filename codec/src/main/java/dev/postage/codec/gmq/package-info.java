/**
 * Encodes and decodes GMQ messages by a schema, and converts them to and from JSON. Values are
 * {@link dev.postage.codec.gmq.GmqValue}s; for typed access, generate Java classes instead.
 *
 * <p>May import: {@code bytes}, {@code json}, {@code gmq.frame} and {@code gmq.idl}.
 */
package dev.postage.codec.gmq;
