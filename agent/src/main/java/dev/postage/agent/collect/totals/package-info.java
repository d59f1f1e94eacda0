/**
 * Adds up counters to the cost of one test or request while the program runs.
 */
package dev.postage.agent.collect.totals;
