/**
 * Runs a scenario once in a JVM with the agent: chooses its date and options, caches its instrumented classes, and reads its
 * counts and conditions.
 */
package dev.postage.report.measure.runner;
