/**
 * Connects the JDK's clocks and waits to the virtual clock, and reports contacts with the outside world, which end the fixed date.
 *
 * <p>The calls to a clock are instrumented, rather than the clock itself, because native methods cannot be
 * instrumented and because the right clock depends on the caller.
 */
package dev.postage.agent.instrument.clock;
