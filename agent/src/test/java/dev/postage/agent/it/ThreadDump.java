package dev.postage.agent.it;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Asks a child JVM what its threads are doing. It sends {@code SIGQUIT}, because a measured JVM refuses {@code jcmd}. */
final class ThreadDump {
    private static final String FIRST_LINE = "Full thread dump";

    /** The JVM prints this after the threads, and after any deadlock that it has found. */
    private static final String LAST_SECTION = "\nHeap\n";

    private static final long POLL_MS = 100;
    private static final int MOST_POLLS = 200;

    private ThreadDump() {}

    /**
     * Returns the stacks of the platform threads and the mounted virtual threads, or says that there are none.
     *
     * @param process the JVM, or a tool that has started it
     * @param out the file that receives its standard output
     */
    static String of(Process process, Path out) throws IOException, InterruptedException {
        List<ProcessHandle> jvms = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .filter(each -> each.info().command().orElse("").endsWith("/java"))
                .toList();
        for (ProcessHandle jvm : jvms) {
            new ProcessBuilder("sh", "-c", "kill -QUIT " + jvm.pid()).start().waitFor();
        }
        for (int i = 0; i < MOST_POLLS && !dumpIn(out).contains(LAST_SECTION); i++) {
            Thread.sleep(POLL_MS);
        }
        String dump = dumpIn(out);
        return dump.isEmpty() ? "The JVM printed no thread dump." : dump;
    }

    private static String dumpIn(Path out) throws IOException {
        // readString would throw if the file ends in the middle of a character
        String printed = new String(Files.readAllBytes(out), StandardCharsets.UTF_8);
        int start = printed.indexOf(FIRST_LINE);
        return start < 0 ? "" : printed.substring(start);
    }
}
