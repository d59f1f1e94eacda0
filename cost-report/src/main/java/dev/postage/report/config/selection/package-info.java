/** Turns the user's choice of scenarios or benchmarks into a request for the engine. */
package dev.postage.report.config.selection;
