/**
 * Parses and validates the agent's options.
 */
package dev.postage.agent.options;
