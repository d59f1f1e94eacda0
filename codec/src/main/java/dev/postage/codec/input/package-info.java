/**
 * Reads user input in the forms that tools produce: text in several encodings, hex dumps, arguments and file names.
 *
 * <p>May import: {@code bytes}.
 */
package dev.postage.codec.input;
