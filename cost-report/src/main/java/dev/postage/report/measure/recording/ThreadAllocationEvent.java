package dev.postage.report.measure.recording;

import one.jfr.JfrReader;
import one.jfr.event.Event;

/** The JFR event with the bytes that a thread has allocated since it started. */
public final class ThreadAllocationEvent extends Event {
    public static final String NAME = "jdk.ThreadAllocationStatistics";

    private final long bytes;

    /** Called by the reader at the start of such an event. */
    public ThreadAllocationEvent(JfrReader reader) {
        this(reader.getVarlong(), reader.getVarlong(), reader.getVarint());
    }

    private ThreadAllocationEvent(long time, long bytes, int thread) {
        super(time, thread, 0);
        this.bytes = bytes;
    }

    @Override
    public long value() {
        return bytes;
    }
}
