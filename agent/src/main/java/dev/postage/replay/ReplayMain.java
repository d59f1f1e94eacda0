package dev.postage.replay;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Calls a handler with each of some recorded messages, over and over. It has no nested class or lambda, because a JVM
 * without the agent gets only this class file.
 */
public final class ReplayMain {
    /** Postage quotes a line with this prefix in its reports, so such a line never has any of a message's content. */
    private static final String REASON = "postage agent: ";

    private static final List<Class<?>> PARAMETERS = List.of(String.class, byte[].class, ByteBuffer.class);
    private static final int LONGEST_WAIT_MS = 2_000;
    private static final int QUIET_MS = 5;

    private ReplayMain() {}

    /**
     * Replays the messages and exits, with code 1 if that fails.
     *
     * @param arguments the handler as {@code package.Class#method}; a file with the number of messages and then, for
     *     each, its name in modified UTF-8, its length and its bytes; and how many calls to make
     * @throws IOException if that file cannot be read
     */
    public static void main(String[] arguments) throws IOException {
        List<String> names = new ArrayList<>();
        List<byte[]> messages = new ArrayList<>();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(new FileInputStream(arguments[1])))) {
            for (int left = in.readInt(); left > 0; left--) {
                names.add(in.readUTF());
                messages.add(in.readNBytes(in.readInt()));
            }
        }
        String step = "while it was set up";
        try {
            Method handler = handler(arguments[0]);
            Object receiver = Modifier.isStatic(handler.getModifiers()) ? null : instanceOf(arguments[0]);
            Class<?> parameter = handler.getParameterTypes()[0];
            long calls = Long.parseLong(arguments[2]);
            for (long call = 0; call < calls; call++) {
                int index = (int) (call % messages.size());
                step = names.get(index);
                handler.invoke(receiver, argument(messages.get(index), parameter));
            }
            step = "when it was closed";
            finish(receiver);
        } catch (InvocationTargetException | ExceptionInInitializerError e) {
            fail(arguments[0], e.getCause(), step);
        } catch (Exception | LinkageError e) {
            fail(arguments[0], e, step);
        }
        // threads that the handler has left behind must not keep the JVM alive
        System.exit(0);
    }

    private static Method handler(String name) {
        String method = name.substring(name.indexOf('#') + 1);
        for (Class<?> type = classOf(name); type != null; type = type.getSuperclass()) {
            for (Class<?> parameter : PARAMETERS) {
                for (Method each : type.getDeclaredMethods()) {
                    if (each.getName().equals(method)
                            && each.getParameterCount() == 1
                            && each.getParameterTypes()[0] == parameter) {
                        each.setAccessible(true);
                        return each;
                    }
                }
            }
        }
        throw exit(name.concat(" must be a method with one parameter, of type String, byte[] or ByteBuffer"));
    }

    private static Class<?> classOf(String handler) {
        String name = handler.substring(0, handler.indexOf('#'));
        try {
            return Class.forName(name, true, ClassLoader.getSystemClassLoader());
        } catch (ClassNotFoundException e) {
            throw exit("the class ".concat(name).concat(" is not on the class path"));
        }
    }

    private static Object instanceOf(String handler) throws ReflectiveOperationException {
        try {
            Constructor<?> constructor = classOf(handler).getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (NoSuchMethodException | InstantiationException e) {
            throw exit(handler.concat(" must be static, or its class needs a constructor without parameters"));
        }
    }

    /** A new object for each call, as in real traffic: a handler may change it, keep it, or cache its hash code. */
    private static Object argument(byte[] message, Class<?> parameter) {
        if (parameter == String.class) {
            String text = new String(message, StandardCharsets.UTF_8);
            // a file of a folder may have been saved with a byte-order mark
            return text.startsWith("\ufeff") ? text.substring(1) : text;
        }
        return parameter == ByteBuffer.class ? ByteBuffer.wrap(message.clone()) : message.clone();
    }

    /** Lets the handler's own threads work off their queues. */
    private static void finish(Object receiver) throws Exception {
        if (receiver instanceof AutoCloseable resource) {
            resource.close();
        }
        int quietMs = 0;
        for (int waitedMs = 0; waitedMs < LONGEST_WAIT_MS && quietMs < QUIET_MS; waitedMs++) {
            Thread[] threads = new Thread[Thread.activeCount() + 1];
            int found = Thread.enumerate(threads);
            quietMs++;
            for (int i = 0; i < found; i++) {
                if (threads[i] != Thread.currentThread() && threads[i].getState() == Thread.State.RUNNABLE) {
                    quietMs = 0;
                }
            }
            Thread.sleep(1);
        }
    }

    /** Prints the frames without the exception's message, which tends to quote the input. */
    private static void fail(String handler, Throwable thrown, String step) {
        System.err.println(thrown.getClass().getName());
        for (StackTraceElement frame : thrown.getStackTrace()) {
            System.err.println("\tat ".concat(frame.toString()));
        }
        throw exit(String.join(" ", handler, "threw", thrown.getClass().getName(), step));
    }

    private static Error exit(String reason) {
        System.err.println(REASON.concat(reason));
        System.exit(1);
        return new AssertionError(reason);
    }
}
