/** Measures the steady messages one by one. */
package dev.postage.agent.collect.messages;
