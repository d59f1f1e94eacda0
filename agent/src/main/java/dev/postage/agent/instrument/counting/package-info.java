/**
 * Emits the code that counts instructions, allocations and call paths, and keeps the stack map frames valid.
 */
package dev.postage.agent.instrument.counting;
