/**
 * The steps that run once, before the program starts: defining the boot classes, opening the caches, and making the JVM count and
 * behave the same in every run. {@code AgentInstaller} calls them in order.
 */
package dev.postage.agent.startup;
