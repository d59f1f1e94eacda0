package dev.postage.report.launch.programs;

/** Sleeps for a millisecond in one of so many messages; the first argument gives that number, or 0 for none. */
public final class Napper {
    private static long total;

    private Napper() {}

    public static void main(String[] arguments) throws InterruptedException {
        int interval = Integer.parseInt(arguments[0]);
        int messages = Integer.parseInt(arguments[1]);
        for (int id = 1; id <= messages; id++) {
            for (int i = 0; i < 10_000; i++) {
                total += i;
            }
            if (interval > 0 && id % interval == 0) {
                Thread.sleep(1);
            }
        }
        System.out.println(total > 0);
    }
}
