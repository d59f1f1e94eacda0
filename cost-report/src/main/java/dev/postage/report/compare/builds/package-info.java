/** Builds and tests a commit with Maven or Gradle, in a temporary checkout. */
package dev.postage.report.compare.builds;
