package dev.postage.report.process;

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
    /** Of more threads it takes as long to ask each. */
    private static final int MOST_THREADS = 50;

    private Descendants() {}

    /** Its children, theirs, and so on. */
    static Stream<ProcessHandle> of(ProcessHandle process) {
        return surelyNone(process) ? Stream.empty() : process.descendants();
    }

    private static boolean surelyNone(ProcessHandle process) {
        File[] threads = new File("/proc/" + process.pid() + "/task").listFiles();
        return threads != null
                && threads.length <= MOST_THREADS
                && Stream.of(threads).allMatch(Descendants::surelyNone);
    }

    private static boolean surelyNone(File thread) {
        try (InputStream children = new FileInputStream(new File(thread, "children"))) {
            return children.read() < 0;
        } catch (IOException e) {
            // a kernel without the file, or a thread that has ended and left its children to another
            return false;
        }
    }
}
