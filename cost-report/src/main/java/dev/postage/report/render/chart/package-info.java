/** Draws reports as a self-contained SVG bar chart. */
package dev.postage.report.render.chart;
