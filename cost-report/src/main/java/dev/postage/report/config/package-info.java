/**
 * Reads {@code postage.yaml} into the values that the other packages work with, and reports mistakes with their
 * position.
 */
package dev.postage.report.config;
