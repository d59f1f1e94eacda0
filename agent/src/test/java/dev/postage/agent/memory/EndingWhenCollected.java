package dev.postage.agent.memory;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;

/** Starts threads that end once their owner is garbage, as those of a dropped {@code HttpClient} do. */
public final class EndingWhenCollected {
    private EndingWhenCollected() {}

    public static void main(String[] arguments) {
        for (int left = Integer.parseInt(arguments[0]); left > 0; left--) {
            unit(left);
        }
    }

    static void unit(int number) {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        WeakReference<Object> owner = new WeakReference<>(new Object(), queue);
        Thread thread = new Thread(() -> await(owner, queue, number), "selector-" + number);
        thread.setDaemon(true);
        thread.start();
    }

    private static void await(WeakReference<Object> owner, ReferenceQueue<Object> queue, int delayMs) {
        try {
            queue.remove();
            Thread.sleep(delayMs);
            owner.clear();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
