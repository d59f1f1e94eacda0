/** Measures what the program keeps alive, on the heap and outside it, without what the agent itself holds. */
package dev.postage.agent.heap;
