/**
 * The agent's entry point: {@code premain}, option parsing, startup checks, and the code that connects the other
 * packages.
 *
 * <p>May import: every package of the agent except {@code counts} and {@code flags}. No other package imports this one.
 */
package dev.postage.agent;
