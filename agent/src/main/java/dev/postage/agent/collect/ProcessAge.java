package dev.postage.agent.collect;

import java.io.IOException;

/**
 * How long this process has been there. The VM tells its start only once it is ready for Java code, which a busy machine can
 * put off for seconds. Linux knows when the process was made.
 */
final class ProcessAge {
    /** Linux tells these times in hundredths of a second, cut off. */
    private static final long TICK_MS = 10;
    /** Of the start, among the values behind the program's name, which is in brackets and may hold spaces. */
    private static final int START = 20;

    private ProcessAge() {}

    /**
     * The age in milliseconds, never more than the true one.
     *
     * @param ofVmMs what the VM tells, taken where the system tells nothing or less
     */
    static long ms(long ofVmMs) {
        try {
            String process = SmallFileReader.text("/proc/self/stat");
            String[] values = process.substring(process.lastIndexOf(')') + 1).split(" ", START + 2);
            String upSeconds = SmallFileReader.text("/proc/uptime").split(" ", 2)[0];
            long upTicks = Long.parseLong(upSeconds.replace(".", ""));
            return Math.max(ofVmMs, (upTicks - Long.parseLong(values[START]) - 1) * TICK_MS);
        } catch (IOException | RuntimeException e) {
            // no Linux, or one that hides it
            return ofVmMs;
        }
    }
}
