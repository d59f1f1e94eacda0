/** Runs a scenario once in a JVM with the agent, and reads the counts. Only the engine uses this package. */
package dev.postage.report.runner;
