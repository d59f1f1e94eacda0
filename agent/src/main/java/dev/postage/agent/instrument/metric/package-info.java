/**
 * The extension points for further metrics, {@code Probe} and {@code ExtraMetric}, and the code that runs their emitters.
 */
package dev.postage.agent.instrument.metric;
