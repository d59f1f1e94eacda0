/**
 * Connects the JDK's clocks and waits to the virtual clock, and reports contacts with the outside world, which end the fixed date.
 */
package dev.postage.agent.instrument.clock;
