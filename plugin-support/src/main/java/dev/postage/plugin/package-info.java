/**
 * What the Maven and Gradle plugins share: running {@code postage.jar} and interpreting its results. Uses only the JDK.
 * The command line shares {@link dev.postage.plugin.BuildServer} with them.
 */
package dev.postage.plugin;
