/** Decides how much of a change is due to another JDK or operating system. */
package dev.postage.report.verdict.platform;
