/** The syntax of a {@code java} command line, and the environment variables that a child JVM gets. */
package dev.postage.report.jvm;
