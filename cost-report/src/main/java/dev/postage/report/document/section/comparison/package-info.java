/** The sections that set two commits, releases or baselines side by side. */
package dev.postage.report.document.section.comparison;
