/** The one class that is loaded into a timed JVM. It uses only the JDK. */
package dev.postage.report.timing.probe;
