/**
 * Holds the one type of {@code cost.lines} that the released API names under this package. It belongs to the {@code cost} layer.
 */
package dev.postage.report.lines;
