/** Writes results to where the user asked for them: the terminal, files, baselines and the job summary. */
package dev.postage.report.output;
