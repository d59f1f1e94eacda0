package dev.postage.report.measure.timing;

/**
 * The part of a run that is not sampled: as many messages as a shorter run handled in total.
 *
 * @param messages their number
 * @param run the allocations of that shorter run
 */
record WarmUp(long messages, AllocationTimeline run) {}
