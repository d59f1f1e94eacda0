/** Measures, compares, draws and saves the call trees of {@code postage flame}. */
package dev.postage.report.calltree;
