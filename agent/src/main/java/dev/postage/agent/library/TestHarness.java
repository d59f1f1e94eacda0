package dev.postage.agent.library;

/** The code that runs a test once for each message. It keeps a record of every run, which is not the program's memory. */
public final class TestHarness {
    /** The main class of the measured JVM. Its static fields lead to those records. */
    public static final String MAIN_CLASS = "dev.postage.junit.MeasuredTest";

    /** How the names of the records' classes start. */
    public static final String PACKAGE = "org.junit.platform.";

    private TestHarness() {}
}
