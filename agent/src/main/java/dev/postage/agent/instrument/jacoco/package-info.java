/** Keeps JaCoCo's probes working, and out of the counts. */
package dev.postage.agent.instrument.jacoco;
