/**
 * A file cache of instrumented classes, which saves later JVMs from instrumenting them again.
 *
 * <p>May import: {@code boot}, {@code instrument}, {@code sites}, and the JDK with its internal {@code Unsafe}.
 */
package dev.postage.agent.cache;
