/** Gathers what the changed methods cost in the tests, scenarios and benchmarks of two commits. */
package dev.postage.report.compare.methods;
