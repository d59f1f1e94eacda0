/**
 * Samples scenarios that run without the agent, using async-profiler or the Flight Recorder, and converts the
 * recordings to call trees.
 */
package dev.postage.report.profile;
