/**
 * The Gradle plugin {@code dev.postage}.
 *
 * <p>Sibling projects may load the plugin with different class loaders, so whatever projects share at run time has a type from
 * the JDK or from Gradle.
 */
package dev.postage.gradle;
