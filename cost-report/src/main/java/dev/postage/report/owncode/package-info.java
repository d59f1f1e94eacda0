/**
 * Finds out which classes are a program's own, from the folders and jars that they come from. {@link
 * dev.postage.report.owncode.OwnPackages} is the entry point for that, and {@link dev.postage.report.owncode.SourceFiles} finds their sources. Anything unreadable counts as absent, because no verdict depends on it.
 *
 * <p>May import: {@code jvm}, {@code launch}, {@code agent.counts}.
 */
package dev.postage.report.owncode;
