/**
 * The metrics that the option {@code metrics} adds to instructions, objects and bytes. Each implements {@code ExtraMetric} and
 * is registered in {@link dev.postage.agent.metrics.ExtraMetrics}.
 *
 * <p>May import: {@code instrument}, {@code library}, {@code sites}, {@code boot}, the JDK with its internal {@code Unsafe}, and ASM.
 */
package dev.postage.agent.metrics;
