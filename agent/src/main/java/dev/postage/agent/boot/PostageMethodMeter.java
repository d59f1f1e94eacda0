package dev.postage.agent.boot;

/**
 * Totals the cost of the project's methods, with their callees, during one test or request. A method's cost is the
 * growth of three running totals while it is on the stack, so no call paths are needed. Only one thread writes to it.
 *
 * <p>Each method has a row, and so has each call in a changed file. The constants are the columns of a row.
 */
public final class PostageMethodMeter {
    /** How often it is on the stack. The other columns are only valid while this is 0. */
    public static final int DEPTH = 0;

    public static final int INSTRUCTIONS = 1;
    public static final int OBJECTS = 2;

    /** Its calls, without recursive ones. */
    public static final int CALLS = 3;

    /** How often one of its lambdas ran while it was not on the stack. */
    public static final int DEFERRED = 4;

    /** How often it ended with an exception. */
    public static final int THROWN = 5;

    /** The first of the events that only the innermost row is charged for. A pattern is an object too. */
    public static final int PATTERNS = 6;

    /** The first of the events that all rows on the stack are charged for. */
    public static final int STATEMENTS = 13;

    /** The size of the arrays and other objects that are measured as they are allocated. */
    public static final int ARRAY_BYTES = 19;

    /** The number of columns. */
    public static final int WIDTH = 20;

    // A frame is the offset of its row, followed by these flags.
    static final int CALL_SITE = 1;
    static final int IN_SUPER_CALL = 2;
    private static final int OUTERMOST = 4;
    private static final int FLAG_BITS = 3;

    /** The rows, one after the other. Row 0 is unused. */
    public long[] cells = new long[WIDTH];

    /** By row, the class number in the upper half and the number within the class in the lower. */
    public long[] keys = new long[1];

    public String[] names = new String[1];

    /** How many rows are in use, including row 0. */
    public int rows = 1;

    /** Whether it belongs to a slice, which the slices of other requests may interrupt. */
    public boolean ofSlice;

    long instructions;
    long objects;
    long arrayBytes;

    /** By class number and by number within the class, the offset of the row; 0 if there is none. */
    private int[][] offsets = {};

    private int[] stack = new int[1];
    private int top;

    /** Drops all rows. */
    public void clear() {
        for (; rows > 1; rows--) {
            offsets[(int) (keys[rows - 1] >>> Integer.SIZE)][(int) keys[rows - 1]] = 0;
        }
        top = 0;
    }

    int find(int classNumber, int number) {
        int[] ofClass = classNumber < offsets.length ? offsets[classNumber] : null;
        return ofClass == null || number >= ofClass.length ? 0 : ofClass[number];
    }

    /** @param counted the column that counts the entry */
    void enter(int classNumber, int number, String name, int counted, int flags) {
        int row = find(classNumber, number);
        if (row == 0 || top + 1 == stack.length) {
            row = makeRoom(classNumber, number, name);
        }
        if (cells[row + DEPTH] == 0) {
            cells[row + counted]++;
        }
        push(row, flags);
    }

    void push(int row, int flags) {
        boolean outermost = cells[row + DEPTH]++ == 0;
        if (outermost) {
            cells[row + INSTRUCTIONS] -= instructions;
            cells[row + OBJECTS] -= objects;
            cells[row + ARRAY_BYTES] -= arrayBytes;
        }
        stack[++top] = row << FLAG_BITS | flags | (outermost ? OUTERMOST : 0);
    }

    /** Ends a method, and any call that an exception has left open. It may have begun before this meter did. */
    void leave(int row, boolean thrown) {
        if (cells[row + DEPTH] > 0) {
            while (!isOnTop(row)) {
                pop(true);
            }
            pop(thrown);
        }
    }

    void pop(boolean thrown) {
        int frame = stack[top--];
        int row = frame >> FLAG_BITS;
        if ((frame & OUTERMOST) != 0) {
            cells[row + INSTRUCTIONS] += instructions;
            cells[row + OBJECTS] += objects;
            cells[row + ARRAY_BYTES] += arrayBytes;
            if (thrown) {
                cells[row + THROWN]++;
            }
        }
        cells[row + DEPTH]--;
    }

    boolean isOnTop(int row) {
        return stack[top] >> FLAG_BITS == row;
    }

    boolean topHas(int flag) {
        return (stack[top] & flag) != 0;
    }

    void toggle(int flag) {
        stack[top] ^= top == 0 ? 0 : flag;
    }

    /** Events are rare, so walking the stack for each is cheaper than a running total for every kind. */
    void event(int column, long amount) {
        objects += column == PATTERNS ? amount : 0;
        if (column < STATEMENTS) {
            cells[(stack[top] >> FLAG_BITS) + column] += amount;
            return;
        }
        for (int i = top; i > 0 && amount != 0; i--) {
            if ((stack[i] & OUTERMOST) != 0) {
                cells[(stack[i] >> FLAG_BITS) + column] += amount;
            }
        }
    }

    private int makeRoom(int classNumber, int number, String name) {
        PostageThread muted = PostageThreads.mute();
        try {
            stack = withRoom(stack, top + 1);
            if (find(classNumber, number) == 0) {
                addRow(classNumber, number, name);
            }
            return find(classNumber, number);
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    private void addRow(int classNumber, int number, String name) {
        if (classNumber >= offsets.length) {
            offsets = copy(offsets, offsets.length, new int[2 * classNumber + 1][]);
        }
        offsets[classNumber] = withRoom(offsets[classNumber] == null ? new int[0] : offsets[classNumber], number);
        if (rows == names.length) {
            cells = copy(cells, rows * WIDTH, new long[2 * rows * WIDTH]);
            keys = copy(keys, rows, new long[2 * rows]);
            names = copy(names, rows, new String[2 * rows]);
        }
        for (int column = 0; column < WIDTH; column++) {
            cells[rows * WIDTH + column] = 0;
        }
        keys[rows] = (long) classNumber << Integer.SIZE | number;
        names[rows] = name;
        offsets[classNumber][number] = rows++ * WIDTH;
    }

    private static int[] withRoom(int[] array, int index) {
        return index < array.length ? array : copy(array, array.length, new int[2 * index + 1]);
    }

    private static <T> T copy(T array, int length, T larger) {
        System.arraycopy(array, 0, larger, 0, length);
        return larger;
    }
}
