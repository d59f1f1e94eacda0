package grid;

public class GridTest {
    private final Grid grid = new Grid();

    public static void main(String[] arguments) throws InterruptedException {
        GridTest test = new GridTest();
        test.scans();
        test.callsLeavesItself();
        test.loopsAndAllocates();
        test.fails();
        test.reenters();
        test.initialises();
        test.overflows();
        test.callsBack();
        test.descends();
        test.usesAThread();
    }

    @interface Case {}

    @Case
    void scans() {
        grid.scan();
    }

    @Case
    void callsLeavesItself() {
        for (int i = 0; i < Grid.TIMES; i++) {
            try {
                grid.get(grid.width() - i % 2);
            } catch (ArrayIndexOutOfBoundsException e) {
                grid.width();
            }
        }
    }

    @Case
    void loopsAndAllocates() {
        for (int i = 0; i < Grid.TIMES; i++) {
            int width = grid.width();
            if (i % 100 == 0) {
                int[] unused = new int[width];
            }
        }
    }

    @Case
    void fails() {
        grid.fail();
    }

    @Case
    void reenters() {
        grid.reenter();
    }

    @Case
    void initialises() {
        grid.initialise();
    }

    @Case
    void overflows() {
        grid.overflow();
    }

    @Case
    void callsBack() {
        grid.callBack(() -> grid.width());
    }

    @Case
    void descends() {
        grid.descend(200);
    }

    @Case
    void usesAThread() throws InterruptedException {
        Thread thread = new Thread(grid::scan);
        thread.start();
        thread.join();
    }
}
