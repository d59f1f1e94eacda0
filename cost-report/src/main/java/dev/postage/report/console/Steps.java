package dev.postage.report.console;

/** Is told what a comparison is doing, on any thread. */
public interface Steps {
    /**
     * A step begins, and the one before has ended. The description names the side: {@code testing main}. An empty one
     * leaves the last step on the screen, and shows nothing more.
     */
    void step(String description);

    /** How far the current step has come: {@code 120 tests done}. */
    void detail(String text);

    /** Something has failed, and has said this. The text may hold secrets, so it must reach no file. */
    default void quote(String heading, String text) {}
}
