/**
 * Draws cost by call path: as an interactive page, as a static picture, and in two formats for other viewers. The same
 * tree always gives the same bytes.
 */
package dev.postage.report.document.flame;
