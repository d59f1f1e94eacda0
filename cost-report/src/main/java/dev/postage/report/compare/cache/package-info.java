/** Caches the counts of a commit's tests, keyed by whatever could change them. */
package dev.postage.report.compare.cache;
