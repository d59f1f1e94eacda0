package shop;

class Till {
    static Object kept;

    static void add() {
        for (int i = 0; i < 100; i++) {
            kept = new int[4];
        }
    }
}
