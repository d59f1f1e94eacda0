package dev.postage.report.profile;

/**
 * What a run handles before samples count: what a shorter run handled in all.
 *
 * @param messages how many
 * @param run that shorter run
 */
record WarmUp(long messages, AllocationTimeline run) {}
