/** Finds out what the optimising compiler leaves of a message, in one JVM that counts nothing. */
package dev.postage.report.measure.compiled;
