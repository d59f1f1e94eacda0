package dev.postage.report.measure.timing;

import java.util.List;
import java.util.Locale;
import one.jfr.event.AllocationSample;
import one.jfr.event.ContendedLock;
import one.jfr.event.Event;
import one.jfr.event.ExecutionSample;

/** The event that a profiler samples. */
public enum ProfiledEvent {
    /** Where threads use a processor: a sample for each millisecond of it. */
    CPU("event=cpu,interval=1ms", ExecutionSample.class),
    /** Where objects are allocated: a sample for each 64 KB on average, which stands for as many bytes. */
    ALLOC("event=alloc,alloc=64k", AllocationSample.class),
    /** Where threads are, whether they run or wait: samples of each in turn. */
    WALL("event=wall,interval=5ms", ExecutionSample.class),
    /** Where threads wait for locks that others hold: each wait of 10 microseconds or more, with its length. */
    LOCK("event=lock,lock=10us", ContendedLock.class);

    private final String arguments;
    private final Class<? extends Event> type;

    ProfiledEvent(String arguments, Class<? extends Event> type) {
        this.arguments = arguments;
        this.type = type;
    }

    /** Its name on the command line. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The arguments for async-profiler. */
    String arguments() {
        return arguments;
    }

    /** The events of the Flight Recorder that are nearest to it. */
    List<String> flightEvents() {
        return switch (this) {
            case CPU -> List.of("jdk.ExecutionSample");
            case ALLOC -> List.of("jdk.ObjectAllocationSample");
            case WALL -> List.of("jdk.ExecutionSample", "jdk.NativeMethodSample");
            case LOCK -> List.of("jdk.JavaMonitorEnter");
        };
    }

    /** The class of its samples in a recording. */
    Class<? extends Event> type() {
        return type;
    }
}
