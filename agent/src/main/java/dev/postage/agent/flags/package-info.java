/**
 * The JVM flags that make counts repeatable, each with its reason. They are for the code that launches measured JVMs;
 * the agent itself does not use them.
 *
 * <p>May import: {@code library} and the JDK.
 */
package dev.postage.agent.flags;
