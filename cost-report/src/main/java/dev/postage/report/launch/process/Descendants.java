package dev.postage.report.launch.process;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.stream.Stream;

/**
 * Lists the descendants of a process cheaply. The JDK scans every process on the machine, which slows the measured
 * program down when it is done five times a second. On Linux, {@code /proc} shows much sooner that there are none.
 */
final class Descendants {
    /** With more threads, asking each takes as long as the JDK's scan. */
    private static final int MAX_THREADS = 50;

    private Descendants() {}

    /** Its direct and indirect children. */
    static Stream<ProcessHandle> of(ProcessHandle process) {
        return surelyNone(process) ? Stream.empty() : process.descendants();
    }

    private static boolean surelyNone(ProcessHandle process) {
        File[] threads = new File("/proc/" + process.pid() + "/task").listFiles();
        return threads != null
                && threads.length <= MAX_THREADS
                && Stream.of(threads).allMatch(Descendants::surelyNone);
    }

    private static boolean surelyNone(File thread) {
        try (InputStream children = new FileInputStream(new File(thread, "children"))) {
            return children.read() < 0;
        } catch (IOException e) {
            // the kernel lacks the file, or the thread has ended and its children have moved to another
            return false;
        }
    }
}
