package dev.postage.agent.services;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** A messaging library that the agent knows nothing about. */
public final class Bus {

    /** Receives messages. */
    public interface Listener {
        void onMessage(String body);
    }

    private Bus() {}

    /** Delivers messages on a thread of the library, and waits for that. */
    static void deliver(int messages, Listener listener) throws InterruptedException {
        onOwnThread(() -> poll(messages, listener));
    }

    /** Delivers messages on the caller's thread. */
    static void poll(int messages, Listener listener) {
        for (int i = 0; i < messages; i++) {
            try {
                listener.onMessage("message");
            } catch (IllegalStateException e) {
                // a real library would send the message to a dead letter queue
            }
        }
    }

    /** Passes each value to a function on a thread of the library. */
    static <T> void feed(Iterable<T> values, Consumer<T> function) throws InterruptedException {
        onOwnThread(() -> each(values, function));
    }

    /** The same on the caller's thread. */
    static <T> void each(Iterable<T> values, Consumer<T> function) {
        for (T value : values) {
            function.accept(value);
        }
    }

    /** Calls a method by reflection on a thread of the library, as for an annotated listener or a bean's property. */
    static void invoke(int times, Object target, Method method, Object... arguments) throws InterruptedException {
        onOwnThread(() -> {
            try {
                for (int i = 0; i < times; i++) {
                    method.invoke(target, arguments);
                }
            } catch (ReflectiveOperationException e) {
                throw new LinkageError(method.toString(), e);
            }
        });
    }

    /** Sorts on a thread of the library. */
    static void sort(List<String> values, Comparator<String> order) throws InterruptedException {
        onOwnThread(() -> values.sort(order));
    }

    private static void onOwnThread(Runnable task) throws InterruptedException {
        Thread thread = new Thread(task, "bus");
        thread.start();
        thread.join();
    }
}
