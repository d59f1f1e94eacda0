package dev.postage.agent.threads;

/** Each message takes many long-lived locks in turn, and a new one after each, while collections move them. */
public final class MovingLocksProgram {
    public static final int MESSAGES = 100;
    public static final int LOCKS = 200;

    private static final Table[] TABLES = new Table[LOCKS];

    static volatile byte[] garbage;

    static final class Table {
        int rows;
    }

    private MovingLocksProgram() {}

    public static void main(String[] args) {
        // no collection may come before the locks are known
        System.gc();
        for (int i = 0; i < LOCKS; i++) {
            TABLES[i] = new Table();
        }
        for (int i = 0; i < MESSAGES; i++) {
            message(i > 2);
            if (i == MESSAGES / 2) {
                System.gc();
            }
        }
    }

    static void message(boolean allocates) {
        for (int i = 0; i < LOCKS; i++) {
            synchronized (TABLES[i]) {
                TABLES[i].rows++;
            }
            if (allocates) {
                garbage = new byte[20_000];
                Table temporary = new Table();
                synchronized (temporary) {
                    temporary.rows++;
                }
            }
        }
    }
}
