/** Counts waits, handoffs, started threads and locks. */
package dev.postage.agent.probe.threads;
