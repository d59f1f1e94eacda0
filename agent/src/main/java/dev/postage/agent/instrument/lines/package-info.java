/**
 * Splits a method's counters by source line, and digests each line.
 */
package dev.postage.agent.instrument.lines;
