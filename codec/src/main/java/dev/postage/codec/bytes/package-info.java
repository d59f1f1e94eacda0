/**
 * Bounds-checked reading and writing of bytes in arrays and buffers, and the exception for malformed input.
 *
 * <p>May import: the JDK.
 */
package dev.postage.codec.bytes;
