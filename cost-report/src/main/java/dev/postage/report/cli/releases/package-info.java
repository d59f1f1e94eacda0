/** Drives the user's own tools: Maven finds releases of libraries, Git checks out commits, Maven or Gradle builds them. */
package dev.postage.report.cli.releases;
