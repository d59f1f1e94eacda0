/** What the Maven and Gradle plugins share: running {@code postage.jar} and interpreting its results. Uses only the JDK. */
package dev.postage.plugin;
