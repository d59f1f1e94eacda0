/** The sections on what scenarios cost, starting with the main table in {@code CostSection}. */
package dev.postage.report.document.section.scenario;
