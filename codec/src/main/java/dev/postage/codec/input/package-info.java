/**
 * Reads user input in the forms that tools produce: text in several encodings, hex dumps, arguments and file names.
 * Also prints the lines that answer it.
 *
 * <p>May import: {@code bytes}.
 */
package dev.postage.codec.input;
