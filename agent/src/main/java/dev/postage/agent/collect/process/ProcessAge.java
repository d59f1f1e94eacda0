package dev.postage.agent.collect.process;

import java.io.IOException;

/**
 * The age of this process. The JVM records its start only when it is ready to run Java code, which can take seconds on
 * a busy machine, so Linux is asked where possible.
 */
final class ProcessAge {
    /** Linux reports these times in hundredths of a second, rounded down. */
    private static final long TICK_MS = 10;
    /**
     * The index of the start time among the fields after the program's name, which is in parentheses and may hold
     * spaces.
     */
    private static final int START = 20;

    private ProcessAge() {}

    /**
     * The age in milliseconds, never more than the true age.
     *
     * @param ofVmMs the age according to the JVM, used if the operating system reports none or less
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
