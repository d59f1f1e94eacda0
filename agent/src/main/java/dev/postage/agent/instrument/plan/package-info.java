/**
 * Decides what is added to each method, and emits the calls to {@code boot} on entry and exit: for deliveries, tests, requests,
 * tasks and coroutines.
 */
package dev.postage.agent.instrument.plan;
