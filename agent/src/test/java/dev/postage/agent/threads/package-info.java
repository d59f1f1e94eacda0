/** Programs whose waits, handoffs, started threads and locks are known. */
package dev.postage.agent.threads;
