/** Reads the directives in source files, and finds the methods that they make hot. */
package dev.postage.report.code.directives;
