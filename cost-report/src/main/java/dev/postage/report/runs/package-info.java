/**
 * The counts of individual runs, the set of runs that makes one measurement, and the fingerprint of their conditions.
 * This package converts the records of a counts file into the model that everything else uses.
 */
package dev.postage.report.runs;
