package dev.postage.agent.io;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;

/**
 * Runs each case twice: once to load its classes, and once on threads that are named after it. A look at a file named {@code
 * marker-CASE} tells a trace of system calls where a case begins and where the one before it has ended.
 */
public final class IoProgram {
    private IoProgram() {}

    /** One kind of I/O. */
    interface Case {
        /**
         * Does the I/O.
         *
         * @param folder an empty folder
         * @param threads makes any further threads, which must be idle when the case ends
         */
        void run(Path folder, ThreadFactory threads) throws Exception;
    }

    /** Takes a folder to work in. */
    public static void main(String[] arguments) throws Exception {
        Path root = Path.of(arguments[0]);
        for (Map.Entry<String, Case> named : cases().entrySet()) {
            run(
                    named.getValue(),
                    Files.createDirectory(root.resolve("w-" + named.getKey())),
                    "warm-up " + named.getKey());
            Path folder = Files.createDirectory(root.resolve(named.getKey()));
            mark(root, named.getKey());
            run(named.getValue(), folder, named.getKey());
            mark(root, "");
        }
    }

    private static Map<String, Case> cases() {
        Map<String, Case> cases = new LinkedHashMap<>();
        FileCases.addTo(cases);
        SocketCases.addTo(cases);
        EpollCases.addTo(cases);
        return cases;
    }

    private static void mark(Path root, String name) {
        var unused = root.resolve("marker-" + name).toFile().exists();
    }

    private static void run(Case io, Path folder, String name) throws Exception {
        ThreadFactory threads = task -> new Thread(task, name + ":");
        FutureTask<Void> task = new FutureTask<>(() -> {
            io.run(folder, threads);
            return null;
        });
        Thread thread = (name.endsWith("virtual") ? virtual(name + ":", threads) : threads).newThread(task);
        thread.start();
        thread.join();
        task.get();
    }

    /** By reflection, because the tests are compiled for JDK 17, which gets the fallback. */
    private static ThreadFactory virtual(String name, ThreadFactory fallback) throws ReflectiveOperationException {
        if (Runtime.version().feature() < 21) {
            return fallback;
        }
        Class<?> builder = Class.forName("java.lang.Thread$Builder");
        Object virtual = Thread.class.getMethod("ofVirtual").invoke(null);
        builder.getMethod("name", String.class).invoke(virtual, name);
        return (ThreadFactory) builder.getMethod("factory").invoke(virtual);
    }
}
