package dev.postage.frameworks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Runs a program, and ends the JVM as soon as it fails or the test closes its input, whatever threads its server has left. */
final class Launcher {

    /** The file that says that the main method has returned. */
    static final String DONE = "main.done";

    private Launcher() {}

    public static void main(String[] arguments) throws ReflectiveOperationException, IOException {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        var main = Class.forName(arguments[0]).getMethod("main", String[].class);
        main.setAccessible(true);
        main.invoke(null, (Object) Arrays.copyOfRange(arguments, 1, arguments.length));
        Files.createFile(Path.of(DONE));
        System.in.readAllBytes();
        System.exit(0);
    }
}
