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

    /** The instructions of the regular expression compiler, which are among the {@link #INSTRUCTIONS} too. */
    public static final int COMPILING = 13;

    /** How many of its calls were not charged, because they set up a library. */
    public static final int FIRST_USES = 14;

    /** The first of the events that all rows on the stack are charged for. */
    public static final int STATEMENTS = 15;

    /** The size of the arrays and other objects that are measured as they are allocated. */
    public static final int ARRAY_BYTES = 21;

    /** The number of columns. */
    public static final int WIDTH = 22;

    // A frame is the offset of its row, followed by these flags.
    static final int CALL_SITE = 1;
    static final int IN_SUPER_CALL = 2;
    private static final int OUTERMOST = 4;
    private static final int FLAG_BITS = 3;

    /** A call that loads or initialises this many classes is taken to fill a library's caches too. */
    private static final int ONE_TIME_STEPS_OF_FIRST_USE = 4;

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

    /** How often one-time work has begun since an exclusive frame came to the top. */
    int oneTimeSteps;

    // the columns of that frame's row at that moment
    private long instructionsBefore;
    private long objectsBefore;
    private long compilingBefore;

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
        if (isExclusive(stack[top])) {
            var unused = stopCharging(stack[top] >> FLAG_BITS);
        }
        if (isExclusive(flags)) {
            startCharging(row);
        } else if (outermost) {
            addTotals(row, -1);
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
        if (isExclusive(frame)) {
            cells[row + FIRST_USES] += stopCharging(row) || (frame & OUTERMOST) == 0 ? 0 : 1;
        } else if ((frame & OUTERMOST) != 0) {
            addTotals(row, 1);
        }
        if (isExclusive(stack[top])) {
            startCharging(stack[top] >> FLAG_BITS);
        }
        if ((frame & OUTERMOST) != 0 && thrown) {
            cells[row + THROWN]++;
        }
        cells[row + DEPTH]--;
    }

    /** Whether a frame is only charged while it is on top. */
    private static boolean isExclusive(int frame) {
        return PostageMethodCosts.byLine && (frame & CALL_SITE) != 0;
    }

    private void startCharging(int row) {
        oneTimeSteps = 0;
        instructionsBefore = cells[row + INSTRUCTIONS];
        objectsBefore = cells[row + OBJECTS];
        compilingBefore = cells[row + COMPILING];
        addTotals(row, -1);
    }

    /** Returns false if the work since {@link #startCharging} was a first use, and is therefore dropped. */
    private boolean stopCharging(int row) {
        addTotals(row, 1);
        if (oneTimeSteps < ONE_TIME_STEPS_OF_FIRST_USE) {
            return true;
        }
        cells[row + INSTRUCTIONS] = instructionsBefore;
        cells[row + OBJECTS] = objectsBefore;
        cells[row + COMPILING] = compilingBefore;
        return false;
    }

    /** @param sign -1 when a row begins to be charged, and 1 when that ends */
    private void addTotals(int row, int sign) {
        cells[row + INSTRUCTIONS] += sign * instructions;
        cells[row + OBJECTS] += sign * objects;
        cells[row + ARRAY_BYTES] += sign * arrayBytes;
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
        instructions += column == COMPILING ? amount : 0;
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
