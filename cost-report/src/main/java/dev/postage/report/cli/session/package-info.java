/**
 * What all commands share: the terminal and environment, turning options into an engine and a request, progress, and
 * writing results to the terminal, files, baselines and the job summary.
 */
package dev.postage.report.cli.session;
