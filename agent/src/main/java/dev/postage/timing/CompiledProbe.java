package dev.postage.timing;

import com.sun.management.ThreadMXBean;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.management.ManagementFactory;
import java.security.ProtectionDomain;

/**
 * A Java agent that writes down what a program's messages allocate once the JIT has compiled them. It counts nothing
 * itself: it replaces one class with a copy that calls {@link #begin}, and reads the JVM's own counter of bytes.
 *
 * <p>The first window of messages warms up, and the second is measured. The messages after those may be profiled. Only
 * this class file is copied into the agent's jar, so it must have no nested class or lambda. It expects one thread to
 * handle all messages, and reports if that was not so.
 */
public final class CompiledProbe implements ClassFileTransformer, Runnable {
    /** The file in the agent's folder that has its settings, in the order of {@link #premain}. */
    public static final String SETTINGS = "settings";

    /** The file in that folder that gets the result, in the order of {@link #run}. */
    public static final String RESULT = "result";

    /** The JVM samples every allocation only after its current buffer and sampling interval are used up. */
    private static final int FILLERS = 512;

    private static final int FILLER_BYTES = 1 << 16;
    private static final long CLOSED = -1;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private static File folder;
    private static String className;
    private static byte[] classFile;
    private static long window;
    private static long profiled;
    private static String library;
    private static String startCommand;

    private static long messages;
    private static Thread handler;
    private static boolean readable = true;
    private static long bytesAtBegin = CLOSED;
    private static long bytes;
    private static long bytesAtProfile;
    private static long profiledBytes = CLOSED;
    private static Object profiler;

    @SuppressWarnings("UnusedVariable") // keeps the JIT from removing the fillers
    private static volatile byte[] filler;

    private CompiledProbe() {}

    /** Starts the probe with the {@link #SETTINGS} in this folder. */
    public static void premain(String path, Instrumentation vm)
            throws IOException, ClassNotFoundException, UnmodifiableClassException {
        folder = new File(path);
        try (DataInputStream in = new DataInputStream(new FileInputStream(new File(folder, SETTINGS)))) {
            className = in.readUTF();
            classFile = in.readNBytes(in.readInt());
            window = in.readLong();
            profiled = in.readLong();
            library = in.readUTF();
            startCommand = in.readUTF();
            ContactGuard.install(vm, in, folder);
        }
        // the first call links a native method, which allocates
        long unused = THREADS.getCurrentThreadAllocatedBytes();
        CompiledProbe probe = new CompiledProbe();
        vm.addTransformer(probe);
        Runtime.getRuntime().addShutdownHook(new Thread(probe, "postage-writer"));
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] original) {
        return className.equals(name) ? classFile : null;
    }

    /** Begins a message, and ends the previous one if that is still open. */
    public static void begin() {
        end();
        messages++;
        readable &= messages == 1 || Thread.currentThread().equals(handler);
        handler = Thread.currentThread();
        if (messages > window && messages <= 2 * window) {
            bytesAtBegin = THREADS.getCurrentThreadAllocatedBytes();
            // a virtual thread has no counter
            readable &= bytesAtBegin >= 0;
        } else if (messages == 2 * window + 1 && profiled > 0) {
            startProfiler();
        } else if (messages == 2 * window + profiled + 1 && profiler != null) {
            stopProfiler();
        }
    }

    /** Ends a message, so that what precedes the next one is left out. */
    public static void end() {
        if (bytesAtBegin != CLOSED) {
            bytes += THREADS.getCurrentThreadAllocatedBytes() - bytesAtBegin;
            bytesAtBegin = CLOSED;
        }
    }

    private static void startProfiler() {
        try {
            profiler = Class.forName("one.profiler.AsyncProfiler")
                    .getMethod("getInstance", String.class)
                    .invoke(null, library);
            execute(startCommand);
            for (int i = 0; i < FILLERS; i++) {
                filler = new byte[FILLER_BYTES];
            }
            bytesAtProfile = THREADS.getCurrentThreadAllocatedBytes();
        } catch (ReflectiveOperationException | LinkageError e) {
            // the bytes are known without it, and the result says that there is no profile
            profiler = null;
        }
    }

    private static void stopProfiler() {
        long total = THREADS.getCurrentThreadAllocatedBytes() - bytesAtProfile;
        try {
            execute("stop");
            profiledBytes = total;
        } catch (ReflectiveOperationException e) {
            profiledBytes = CLOSED;
        }
    }

    private static void execute(String command) throws ReflectiveOperationException {
        profiler.getClass().getMethod("execute", String.class).invoke(profiler, command);
    }

    /** Writes the result, at exit. */
    @Override
    public void run() {
        try (DataOutputStream out = new DataOutputStream(new FileOutputStream(new File(folder, RESULT)))) {
            out.writeLong(messages);
            out.writeBoolean(readable);
            out.writeLong(bytes);
            out.writeLong(profiledBytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
