/** Decides when a metric depends too much on timing for its default limit to apply. */
package dev.postage.report.verdict.noise;
