/** Starts the comparisons of {@code compare} and {@code upgrade}, and prints their results. */
package dev.postage.report.cli.comparison;
