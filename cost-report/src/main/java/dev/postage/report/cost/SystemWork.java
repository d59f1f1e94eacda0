package dev.postage.report.cost;

import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.List;

/** Recognises the work that the JDK does differently on each operating system. */
public final class SystemWork {
    /** The ways to reach such work through classes that mostly do other things. */
    public static final List<MethodKey> ENTRY_METHODS = List.of(
            new MethodKey("java.lang.System", "getenv", "(Ljava/lang/String;)Ljava/lang/String;"),
            new MethodKey("java.lang.System", "getenv", "()Ljava/util/Map;"),
            new MethodKey("java.util.UUID", "randomUUID", "()Ljava/util/UUID;"));

    private static final List<String> CLASSES = List.of(
            "java.io.File",
            "java.io.RandomAccessFile",
            "java.io.UnixFileSystem",
            "java.io.WinNTFileSystem",
            "java.lang.Process",
            "java.net.Inet",
            "java.net.Socket",
            "java.nio.channels.",
            "java.nio.file.",
            "java.security.SecureRandom",
            "sun.nio.ch.",
            "sun.nio.fs.",
            "io.netty.channel.");

    private SystemWork() {}

    /** Whether the cost of using this class depends on the operating system. */
    public static boolean isDoneBy(String className) {
        return CLASSES.stream().anyMatch(className::startsWith);
    }

    /** The cost of those classes in a tree, with all that the rest of the JDK does for them. */
    static Counts in(CallTree tree) {
        Owners owners = Owners.standard();
        boolean[] inside = new boolean[tree.calls().size()];
        Counts sum = Counts.ZERO;
        for (int i = 0; i < inside.length; i++) {
            CallTree.Call call = tree.calls().get(i);
            String className = call.method().className();
            boolean called = call.caller() >= 0 && inside[call.caller()];
            inside[i] = isDoneBy(className)
                    || (called
                            && (call.method().namesType()
                                    || owners.ownerOf(className).equals(Owners.JDK)));
            sum = inside[i] ? sum.plus(call.self()) : sum;
        }
        return sum;
    }
}
