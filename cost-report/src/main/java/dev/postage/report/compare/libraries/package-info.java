/** Resolves the releases of libraries with Maven, and finds the jars that differ between two class paths. */
package dev.postage.report.compare.libraries;
