/** Explains why a scenario failed or grew, and what to do about it. */
package dev.postage.report.document.section.diagnosis;
