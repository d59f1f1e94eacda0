/** Registers the probes, which count the built-in metrics. Each subpackage has those of one kind of work. */
package dev.postage.agent.probe;
