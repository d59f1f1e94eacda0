/** Adds the conditions that the agent cannot know to a run's fingerprint. */
package dev.postage.report.runner.fingerprint;
