/**
 * Keeps the statistics of each row: a test, listener, endpoint or group of background threads.
 */
package dev.postage.agent.collect.rows;
