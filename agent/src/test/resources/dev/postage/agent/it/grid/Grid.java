package grid;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.logging.Logger;

/** Main code with every kind of leaf. Each loop runs often enough for its counters to become hot. */
public class Grid implements Comparable<Grid> {
    public static final int TIMES = 10_000;
    private static final Logger LOG = Logger.getLogger("grid");

    private final int[] cells = new int[8];
    private Grid next;
    private Object label = "";
    private IntSupplier later = () -> 0;

    static final class Table {
        static final int[] SQUARES = new Grid().squares();
    }

    static final class Broken {
        static final int VALUE = Integer.parseInt("none");
    }

    public int width() {
        return 8;
    }

    public int get(int index) {
        return cells[index];
    }

    void set(int index, int value) {
        cells[index] = value;
    }

    int checked(int index) {
        if (index < 0) {
            throw new IllegalArgumentException("index " + index + " of " + width());
        }
        return cells[index];
    }

    int recursive(int index) {
        if (index < 0) {
            throw new IllegalArgumentException(describe(() -> recursive(0)));
        }
        return cells[index];
    }

    int reentered(int index) {
        if (index < 0) {
            throw new IllegalArgumentException("not " + reentered(0) + reentered(1));
        }
        return cells[index];
    }

    private String describe(IntSupplier value) {
        later = value;
        return "not " + value.getAsInt();
    }

    int ratio(int divisor) {
        return 100 / divisor;
    }

    String name() {
        return (String) label;
    }

    Object nextLabel() {
        return next.label;
    }

    int orZero(int index) {
        try {
            return cells[index];
        } catch (ArrayIndexOutOfBoundsException e) {
            return 0;
        }
    }

    static int lookUp(int index) {
        return index == TIMES - 1 ? Table.SQUARES[2] : index == TIMES - 2 ? Broken.VALUE : index;
    }

    static long triangle(int count) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += i;
        }
        return sum;
    }

    synchronized int locked() {
        return cells[0];
    }

    @Override
    public int compareTo(Grid other) {
        return cells[0] - other.cells[0];
    }

    @Override
    public String toString() {
        return "grid";
    }

    int[] squares() {
        return new int[] {0, 1, 4, width()};
    }

    public void scan() {
        for (int i = 0; i < TIMES; i++) {
            set(i % width(), get(0) + locked() + (int) triangle(i % 4));
        }
    }

    public void fail() {
        for (int i = 0; i < TIMES; i++) {
            label = i % 3 == 0 ? this : "";
            next = i % 5 == 0 ? null : this;
            try {
                orZero(i % 16);
                get(i % 9);
                checked(i % 7 - 1);
                ratio(i % 11);
                name();
                nextLabel();
            } catch (RuntimeException e) {
                set(0, width());
            }
        }
    }

    public void reenter() {
        for (int i = 0; i < TIMES; i++) {
            try {
                later.getAsInt();
                reentered(i % 7 - 1);
                recursive(i % 5 - 1);
            } catch (IllegalArgumentException e) {
                set(0, width());
            }
        }
    }

    public void initialise() {
        for (int i = 0; i < TIMES; i++) {
            try {
                lookUp(i);
            } catch (ExceptionInInitializerError e) {
                set(0, 0);
            }
        }
    }

    public void overflow() {
        triangle(1);
        triangle(300_000_000);
    }

    public void callBack(IntSupplier fake) {
        List<Grid> all = new ArrayList<>();
        for (int i = 0; i < TIMES; i++) {
            all.add(new Grid());
            all.get(i).set(0, i * 31 % 100 + fake.getAsInt());
        }
        all.sort(null);
        all.forEach(each -> each.width());
        LOG.fine(String.format("%s and %s", this, this));
    }

    public int descend(int depth) {
        return depth == 0 ? 0 : width() + descend(depth - 1);
    }
}
