package shop;

public class Till {
    private static final boolean WASTEFUL = Boolean.getBoolean("wasteful");
    static Object kept;

    public static void add() {
        kept = new int[4];
        if (WASTEFUL) {
            kept = new byte[64];
        }
    }
}
