/**
 * The agent's entry points: {@code premain}, which installs the agent's parts, and two programs that prepare a JDK for it.
 *
 * <p>No other package imports this one.
 */
package dev.postage.agent;
