/** Renders reports in formats that build servers read. All are pure functions. */
package dev.postage.report.render.ci;
