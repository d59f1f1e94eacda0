/**
 * Combines a JDK class with its instrumented version, so that a JVM can start with classes that were instrumented ahead of time.
 */
package dev.postage.agent.instrument.ahead;
