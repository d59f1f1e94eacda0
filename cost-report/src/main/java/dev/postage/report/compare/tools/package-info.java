/** Runs the user's tools and handles their files. */
package dev.postage.report.compare.tools;
