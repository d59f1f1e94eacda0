/**
 * Copies the counters of all threads at each mark.
 */
package dev.postage.agent.collect.snapshot;
