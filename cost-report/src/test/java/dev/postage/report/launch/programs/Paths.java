package dev.postage.report.launch.programs;

import java.lang.reflect.Proxy;
import java.util.function.IntUnaryOperator;

/** Handles messages, using every way in which control can pass from one method to another. */
public final class Paths {
    private static final Runnable PROXY = (Runnable) Proxy.newProxyInstance(
            Paths.class.getClassLoader(), new Class<?>[] {Runnable.class}, (proxy, method, arguments) -> {
                after();
                return null;
            });

    private Paths() {}

    public static void main(String[] arguments) throws Exception {
        for (int i = Integer.parseInt(arguments[0]); i > 0; i--) {
            handle(i);
        }
    }

    static void handle(int message) throws Exception {
        exceptions();
        constructors();
        recursion(3);
        lambda(message);
        PROXY.run();
        thread();
        virtualThread();
    }

    private static void after() {}

    /** A call that follows a caught exception belongs to the method that caught it. */
    private static void exceptions() {
        try {
            failing(2);
        } catch (IllegalStateException e) {
            after();
        }
    }

    private static void failing(int deep) {
        if (deep > 0) {
            failing(deep - 1);
        } else {
            fail();
        }
    }

    private static void fail() {
        throw new IllegalStateException("expected");
    }

    /** The superclass constructor throws, and no exception handler may cover that call. */
    private static void constructors() {
        try {
            new Derived();
        } catch (IllegalStateException e) {
            after();
        }
    }

    private static class Base {
        Base() {
            failing(0);
        }
    }

    private static final class Derived extends Base {}

    private static int recursion(int deep) {
        return deep == 0 ? 0 : 1 + recursion(deep - 1);
    }

    private static void lambda(int message) {
        IntUnaryOperator operator = number -> {
            after();
            return number + message;
        };
        var unused = operator.applyAsInt(1);
    }

    private static void thread() throws InterruptedException {
        Thread thread = new Thread(Paths::after, "worker-1");
        thread.start();
        thread.join();
    }

    /** By reflection, which knows them from JDK 21 on. */
    private static void virtualThread() throws Exception {
        if (Runtime.version().feature() >= 21) {
            Runnable task = Paths::after;
            ((Thread) Thread.class
                            .getMethod("startVirtualThread", Runnable.class)
                            .invoke(null, task))
                    .join();
        }
    }
}
