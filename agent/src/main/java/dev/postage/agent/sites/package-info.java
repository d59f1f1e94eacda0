/**
 * Maps the numbers in instrumented code back to what they count. Each class has a number and, in each thread, a page of
 * counters; each method, allocation site and extra metric has a slot in that page.
 *
 * <p>May import: nothing outside {@code java.base}.
 */
package dev.postage.agent.sites;
