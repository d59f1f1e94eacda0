package dev.postage.junit;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;

/** Prints text so that it shows in the build's console. Thread-safe. */
final class BuildLog {
    /** Gradle hides what tests print and the messages of their failures, but shows what reaches the process's own output. */
    static final boolean GRADLE = System.getProperty("org.gradle.test.worker") != null;

    private BuildLog() {}

    static void print(String text) {
        System.out.println(text);
        printFailure(text);
    }

    /** For the message of a failure, which other launchers show by themselves. */
    static void printFailure(String text) {
        if (GRADLE) {
            // left open, because closing it would close the process's output
            new PrintStream(new FileOutputStream(FileDescriptor.out), true).println(text);
        }
    }
}
