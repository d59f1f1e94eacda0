/** Explains why a program failed and what to try next, judging by its output and its class path. */
package dev.postage.report.hints;
