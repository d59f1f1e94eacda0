/** Provides async-profiler, and reads the JFR files that it and the Flight Recorder write. */
package dev.postage.report.measure.recording;
