package dev.postage.report.launch.entropy;

import java.util.List;
import java.util.stream.Stream;

/** A kind of entropy that Postage cannot fix, and how the report explains it. */
public enum UnfixedKind {
    NANO_TIME("nanoseconds", "a loop count taken from `System.nanoTime`", "clock", "java.lang.System"),
    MILLISECONDS("milliseconds", "`System.currentTimeMillis`", "clock", "java.lang.System"),
    INSTANT("instant", "`Instant.now`", "clock", "java.time."),
    SECURE_RANDOM("secureRandom", "`SecureRandom`", "random", "java."),
    UUID("uuid", "`UUID.randomUUID`", "random", "java."),
    PROCESS("process", "the process ID", "process number", "java.lang.ProcessHandleImpl"),
    PORT("port", "a free port", "port number", "java.net.ServerSocket"),
    THREAD("thread", "polling until another thread answers", "thread start", "java.lang.Thread"),
    LOADING("loading", "polling until another thread loads a class", "class loading", "java.lang.ClassLoader"),
    TIMER("timer", "polling until a timer expires", "timers", "java.util.Timer"),
    FILES("files", "listing a folder of newly named files", "order of a folder", "java.nio.file.Files");

    private final String method;
    private final String what;
    private final String cause;
    private final String suspect;

    UnfixedKind(String method, String what, String cause, String suspect) {
        this.method = method;
        this.what = what;
        this.cause = cause;
        this.suspect = suspect;
    }

    /** The method of {@link UnfixedProgram} whose counts differ. */
    public String method() {
        return method;
    }

    /** What the report gives as the cause. */
    public String cause() {
        return cause;
    }

    /** The start of the name of the class whose method the report suspects, or finds to differ. */
    public String suspect() {
        return suspect;
    }

    /** A row of the table for readers. */
    public String row() {
        return what.replace("`", "") + "\t" + cause + "\n";
    }

    static List<String> names() {
        return Stream.of(values()).map(UnfixedKind::method).toList();
    }
}
