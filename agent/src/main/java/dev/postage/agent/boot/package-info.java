/**
 * The runtime that instrumented code calls: per-thread counters, delivery tracking and the virtual clock. The build
 * relocates these classes to {@code java.lang}, where every class loader and module can see them, which is why all
 * their names start with {@code Postage}.
 *
 * <p>This code runs between the instructions of the measured program, so it is deliberately primitive: static methods
 * and arrays, without lambdas, string concatenation, collections or logging. It calls instrumented code only while
 * counting is {@linkplain dev.postage.agent.boot.PostageThreads#mute muted}.
 *
 * <p>May import: {@code java.lang}, weak references, and the JDK's {@code Unsafe} and inlining annotations.
 */
package dev.postage.agent.boot;
