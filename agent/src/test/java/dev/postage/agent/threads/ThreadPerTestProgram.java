package dev.postage.agent.threads;

/** Each test starts a thread with a new name. */
public final class ThreadPerTestProgram {
    public static final int TESTS = 2_000;

    private ThreadPerTestProgram() {}

    public static void main(String[] args) throws InterruptedException {
        for (int i = 0; i < TESTS; i++) {
            test();
        }
    }

    static void test() throws InterruptedException {
        Thread thread = new Thread(() -> {});
        thread.start();
        thread.join();
    }
}
