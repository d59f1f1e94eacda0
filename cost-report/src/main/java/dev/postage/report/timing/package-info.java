/**
 * The second opinion of {@code --timed}: runs a program uncounted with the full JIT, and measures the time and the bytes
 * of a message as the difference between a shorter and a longer JVM. Nothing here reaches a verdict or a baseline.
 */
package dev.postage.report.timing;
