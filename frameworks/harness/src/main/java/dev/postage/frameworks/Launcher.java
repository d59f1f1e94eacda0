package dev.postage.frameworks;

import java.util.Arrays;

/** Ends the JVM when a program's main method ends, so that the threads of its server cannot keep a failed test waiting. */
final class Launcher {

    private Launcher() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        var main = Class.forName(arguments[0]).getMethod("main", String[].class);
        main.setAccessible(true);
        main.invoke(null, (Object) Arrays.copyOfRange(arguments, 1, arguments.length));
        System.exit(0);
    }
}
