/** Finds work that is done twice, by comparing the input, result and cost of calls in a sample of messages. */
package dev.postage.agent.repeats;
