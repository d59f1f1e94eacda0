/** Measures two sides and explains their difference, for scenarios, benchmarks and releases alike. */
package dev.postage.report.compare.sides;
