/**
 * Draws cost by call path: as an interactive page, as a static picture, and in two formats for other viewers. The same
 * tree always gives the same bytes.
 *
 * <p>May import: {@code cost}, {@code runs}, {@code render.text}, Jackson.
 */
package dev.postage.report.render.flame;
