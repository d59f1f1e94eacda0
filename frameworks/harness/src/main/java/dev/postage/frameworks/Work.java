package dev.postage.frameworks;

/** The unit of work that the tests count. If each stage of a request does a different power of ten, the total shows which is missing. */
public final class Work {

    private Work() {}

    /** Does that many units. */
    public static void times(int units) {
        for (int i = 0; i < units; i++) {
            work();
        }
    }

    private static void work() {}
}
