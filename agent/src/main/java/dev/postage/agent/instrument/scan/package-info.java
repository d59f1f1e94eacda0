/**
 * The first pass over a method, which finds its loops, jump targets, exceptions and kinds of instruction.
 */
package dev.postage.agent.instrument.scan;
