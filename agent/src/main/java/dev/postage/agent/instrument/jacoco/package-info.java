/**
 * Keeps JaCoCo's probes working, and out of the counts.
 *
 * <p>JaCoCo still has indirect effects: it uses up identity hash codes, it changes one-time work by using parts of the
 * JDK first, and its probes bring a huge method closer to the size limit.
 */
package dev.postage.agent.instrument.jacoco;
