/** Talks to a running broker and to the feeder program that fills and deletes its queues. */
package dev.postage.report.broker;
