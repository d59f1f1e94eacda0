/** Renders reports in formats that build servers read. None of them reads or writes a file. */
package dev.postage.report.render.ci;
