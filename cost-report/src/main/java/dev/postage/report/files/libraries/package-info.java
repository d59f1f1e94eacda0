/** Names jars by their coordinates, and orders their versions. */
package dev.postage.report.files.libraries;
