/** Finds and compares the {@code @MessageCost} tests of two commits. */
package dev.postage.report.compare.costtests;
