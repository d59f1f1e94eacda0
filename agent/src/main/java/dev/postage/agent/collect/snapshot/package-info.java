/**
 * Copies the counters of all threads at each checkpoint.
 */
package dev.postage.agent.collect.snapshot;
