package dev.postage.agent.boot;

/**
 * Totals the cost of the project's methods, with their callees, in one test, request or thread. A method's cost is the
 * growth of three running totals while it is on the stack, so no call paths are needed. Only one thread writes to it.
 *
 * <p>Each method has a row, and so has each call in a changed file. The public constants are the columns of a row.
 * {@linkplain PostageScaffolding Scaffolding} has rows with an empty name, and pauses the running totals.
 *
 * <p>It has three hazards. An exception can skip the end of a call, so {@link #leave} also ends the frames above a
 * method. Recursion would count work twice, so only a method's outermost frame is charged. And a logger can call back
 * into the main code, so it is timed by a {@linkplain #startStopwatch stopwatch} that stops while another frame runs.
 */
public final class PostageMethodMeter {
    /** How often it is on the stack. A call is only charged when it ends. */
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

    static final int FILE_WRITES = 7;
    static final int SOCKET_WRITES = 11;

    /** The instructions of the regular expression compiler, which are among the {@link #INSTRUCTIONS} too. */
    public static final int COMPILING = 13;

    /** How many of its calls were not charged, because they set up a library. */
    public static final int FIRST_USES = 14;

    /** Its instructions without its callees; only by line, and only in a meter that may become background work. */
    public static final int OWN = 15;

    /** The first of the events that all rows on the stack are charged for. */
    public static final int STATEMENTS = 16;

    static final int HTTP_CALLS = 17;
    static final int ROWS = 22;

    /** The different locks that its calls took, and those of them that were older than the call. */
    public static final int LOCKS = 23;

    static final int SHARED_LOCKS = 24;

    /** The size of the arrays and other objects that are measured as they are allocated. */
    public static final int ARRAY_BYTES = 25;

    /** The instructions, objects and bytes of arrays that are left out. The rarer running totals begin here. */
    static final int LEFT_OUT = 26;

    /** The instructions of single log lines, and of the method handles behind a record's methods. */
    public static final int INCIDENTAL = 29;

    static final int MOCK_CALLS = 30;

    /** How often the main code has waited or polled for input. */
    static final int TURNS = 31;

    /** The number of columns. */
    public static final int WIDTH = 32;

    // A frame is the offset of its row, followed by these flags.
    static final int CALL_SITE = 1;
    static final int IN_SUPER_CALL = 2;
    static final int NOT_MAIN = 4;
    static final int SCAFFOLDING = 8;
    static final int IN_RECORD = 16;
    static final int IN_LOGGER = 32;
    private static final int OUTERMOST = 64;
    private static final int FLAG_BITS = 7;

    private static final int RARE_TOTALS = WIDTH - LEFT_OUT;

    // After its running totals, a frame has its stopwatch and the instructions of the string that it formatted last.
    private static final int STOPWATCH = 3 + RARE_TOTALS;
    private static final int FORMATTING = STOPWATCH + 1;
    private static final int TOTALS = FORMATTING + 1;

    /** A call that loads or initialises this many classes is taken to fill a library's caches too. */
    private static final int ONE_TIME_STEPS_OF_FIRST_USE = 4;

    /** The rows, one after the other. Row 0 is unused. */
    public long[] cells = new long[WIDTH];

    /** By row, the class number in the upper half and the number within the class in the lower. */
    public long[] keys = new long[1];

    public String[] names = new String[1];

    /** By row, the name that it shares with methods of other anonymous classes; null for any other row. */
    private String[] families = new String[1];

    /** How many rows are in use, including row 0. */
    public int rows = 1;

    /** Whether it belongs to a slice, which the slices of other requests may interrupt, or to a whole thread. */
    public boolean ofSlice;

    /** Whether its thread or slice has ended; only kept for background work. */
    public volatile boolean ended;

    /** How many frames are on the stack. */
    public int top;

    /** How many of them are the main code's. */
    int mainFrames;

    /** Grows with each outermost call of the main code, and with each turn of another thread's loop. */
    long message;

    /** Whether the thread is in scaffolding, whose work will be taken off the running totals again. */
    boolean paused;

    /** The {@link #instructions} when a mock last returned; negative if a method has begun since. */
    long afterMock = -1;

    long instructions;
    long objects;
    long arrayBytes;

    /** Null until a method takes a lock. */
    PostageMethodLocks locks;

    /** How often one-time work has begun since an exclusive frame came to the top. */
    int oneTimeSteps;

    private long compilingBefore;

    /** The running totals from {@link #LEFT_OUT} on. Most tests have none, and need not copy them for each call. */
    private final long[] rare = new long[RARE_TOTALS];

    private boolean hasRare;

    /** For each frame, the running totals when it began to be charged. Frame 0 has those of the latest pause. */
    private long[] starts = new long[TOTALS];

    /** By class number and by number within the class, the offset of the row; 0 if there is none. */
    private int[][] offsets = {};

    private int[] stack = new int[1];

    /** Drops all rows. */
    public void clear() {
        for (; rows > 1; rows--) {
            offsets[(int) (keys[rows - 1] >>> Integer.SIZE)][(int) keys[rows - 1]] = 0;
        }
        top = 0;
        mainFrames = 0;
        locks = null;
        paused = false;
        hasRare = false;
    }

    int find(int classNumber, int number) {
        int[] ofClass = classNumber < offsets.length ? offsets[classNumber] : null;
        return ofClass == null || number >= ofClass.length ? 0 : ofClass[number];
    }

    /** @param counted the column that counts the entry */
    void enter(int classNumber, int number, String name, int counted, int flags) {
        int row = rowFor(classNumber, number, name);
        if (cells[row + DEPTH] == 0) {
            cells[row + counted]++;
        }
        push(row, flags);
    }

    /**
     * Enters a method of an anonymous class. Reports add up its family, so a call inside another of them is recursive.
     *
     * @param family an interned string
     */
    @SuppressWarnings("ReferenceEquality") // equals would be counted
    void enterFamily(int classNumber, int number, String name, int counted, String family) {
        int row = rowFor(classNumber, number, name);
        families[row / WIDTH] = family;
        int frame = top;
        while (frame > 0 && families[(stack[frame] >> FLAG_BITS) / WIDTH] != family) {
            frame--;
        }
        cells[row + counted] += frame == 0 ? 1 : 0;
        push(row, 0, frame == 0);
    }

    /** Finds or adds a row, and makes room for one more frame. */
    int rowFor(int classNumber, int number, String name) {
        int row = find(classNumber, number);
        return row == 0 || top + 1 == stack.length ? makeRoom(classNumber, number, name) : row;
    }

    void push(int row, int flags) {
        push(row, flags, cells[row + DEPTH] == 0);
    }

    private void push(int row, int flags, boolean outermost) {
        pause(false);
        if (isExclusive(stack[top])) {
            var unused = stopCharging();
        }
        if (outermost || isExclusive(flags)) {
            startCharging(top + 1, row);
        }
        if ((flags & NOT_MAIN) == 0 && mainFrames++ == 0) {
            message++;
        }
        starts[top * TOTALS + STOPWATCH] -= instructions;
        afterMock = -1;
        cells[row + DEPTH]++;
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
        pause(false);
        int frame = stack[top];
        int row = frame >> FLAG_BITS;
        if (isExclusive(frame)) {
            cells[row + FIRST_USES] += stopCharging() || (frame & OUTERMOST) == 0 ? 0 : 1;
        } else if ((frame & OUTERMOST) != 0) {
            charge(top, cells);
        }
        if ((frame & OUTERMOST) != 0 && thrown) {
            cells[row + THROWN]++;
        }
        mainFrames -= (frame & NOT_MAIN) == 0 ? 1 : 0;
        cells[row + DEPTH]--;
        if (isExclusive(stack[--top])) {
            startCharging(top, stack[top] >> FLAG_BITS);
        }
        starts[top * TOTALS + STOPWATCH] += instructions;
    }

    /** Begins to measure a call that the innermost frame makes. */
    void startStopwatch() {
        starts[top * TOTALS + STOPWATCH] = instructions;
    }

    /** The instructions of that call so far, without the methods that have frames and all that they call. */
    long readStopwatch() {
        return instructions - starts[top * TOTALS + STOPWATCH];
    }

    /** Sets what the innermost frame has spent on formatting a string, and returns the previous value. */
    long swapFormatting(long amount) {
        long previous = starts[top * TOTALS + FORMATTING];
        starts[top * TOTALS + FORMATTING] = amount;
        return previous;
    }

    /** Whether a frame is only charged while it is on top. */
    private static boolean isExclusive(int frame) {
        return PostageMethodCosts.byLine && (frame & CALL_SITE) != 0;
    }

    private void startCharging(int frame, int row) {
        if (PostageMethodCosts.byLine) {
            oneTimeSteps = 0;
            compilingBefore = cells[row + COMPILING];
        }
        noteTotals(frame);
        for (int i = 0; hasRare && i < RARE_TOTALS; i++) {
            starts[frame * TOTALS + 3 + i] = rare[i];
        }
    }

    private void noteTotals(int frame) {
        starts[frame * TOTALS] = instructions;
        starts[frame * TOTALS + 1] = objects;
        starts[frame * TOTALS + 2] = arrayBytes;
    }

    /** Charges the exclusive frame on top. Returns false if its work was a first use, and is therefore dropped. */
    private boolean stopCharging() {
        if (oneTimeSteps >= ONE_TIME_STEPS_OF_FIRST_USE) {
            cells[(stack[top] >> FLAG_BITS) + COMPILING] = compilingBefore;
            return false;
        }
        charge(top, cells);
        return true;
    }

    private void charge(int frame, long[] target) {
        int row = stack[frame] >> FLAG_BITS;
        target[row + INSTRUCTIONS] += (paused ? starts[0] : instructions) - starts[frame * TOTALS];
        target[row + OBJECTS] += (paused ? starts[1] : objects) - starts[frame * TOTALS + 1];
        target[row + ARRAY_BYTES] += (paused ? starts[2] : arrayBytes) - starts[frame * TOTALS + 2];
        for (int i = 0; hasRare && i < RARE_TOTALS; i++) {
            target[row + LEFT_OUT + i] += rare[i] - starts[frame * TOTALS + 3 + i];
        }
    }

    /** A copy of the cells as if all calls ended now. Any thread may ask, but a running one can spoil a call. */
    public long[] withOpenCalls() {
        long[] all = cells;
        long[] ended = copy(all, all.length, new long[2 * all.length]);
        for (int frame = top; frame > 0; frame--) {
            int row = stack[frame] >> FLAG_BITS;
            if (row < all.length && (stack[frame] & OUTERMOST) != 0 && !isExclusive(stack[frame])) {
                charge(frame, ended);
            }
        }
        for (int row = 0; row < all.length; row += WIDTH) {
            ended[row + DEPTH] = 0;
        }
        return ended;
    }

    /** Sets whether the thread is in scaffolding. */
    void pause(boolean scaffolding) {
        if (paused != scaffolding) {
            togglePause();
        }
    }

    private void togglePause() {
        if (paused) {
            addRare(LEFT_OUT, instructions - starts[0]);
            addRare(LEFT_OUT + 1, objects - starts[1]);
            addRare(LEFT_OUT + 2, arrayBytes - starts[2]);
            instructions = starts[0];
            objects = starts[1];
            arrayBytes = starts[2];
        } else {
            noteTotals(0);
        }
        paused = !paused;
    }

    /** Charges all methods on the stack, in a column from {@link #LEFT_OUT} on. */
    void addRare(int column, long amount) {
        if (mainFrames > 0) {
            for (int frame = top; !hasRare && frame > 0; frame--) {
                System.arraycopy(rare, 0, starts, frame * TOTALS + 3, RARE_TOTALS);
            }
            hasRare = true;
            rare[column - LEFT_OUT] += amount;
        }
    }

    boolean isOnTop(int row) {
        return stack[top] >> FLAG_BITS == row;
    }

    /** The row of a frame, which counts from 1 to {@link #top}; 0 unless it is the main code's. */
    public int mainRowOf(int frame) {
        return (stack[frame] & NOT_MAIN) == 0 ? (stack[frame] >> FLAG_BITS) / WIDTH : 0;
    }

    boolean topHas(int flag) {
        return (stack[top] & flag) != 0;
    }

    /** Sets or clears a flag of the innermost frame, if there is one. */
    void setFlag(int flag, boolean value) {
        stack[top] = value && top > 0 ? stack[top] | flag : stack[top] & ~flag;
    }

    /** Events are rare, so walking the stack for each is cheaper than a running total for every kind. */
    void event(int column, long amount) {
        objects += column == PATTERNS ? amount : 0;
        instructions += column == COMPILING || column == OWN ? amount : 0;
        if (paused || (column == OWN && !ofSlice)) {
            return;
        }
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

    /**
     * Charges a lock to the calls that have begun since it was last taken.
     *
     * @param takenAt the {@link #instructions} at that time; negative if it is new
     */
    void chargeLock(long takenAt, boolean shared) {
        for (int frame = top; frame > 0; frame--) {
            if ((stack[frame] & OUTERMOST) != 0) {
                if (starts[frame * TOTALS] <= takenAt) {
                    return;
                }
                cells[(stack[frame] >> FLAG_BITS) + LOCKS]++;
                cells[(stack[frame] >> FLAG_BITS) + SHARED_LOCKS] += shared ? 1 : 0;
            }
        }
    }

    private int makeRoom(int classNumber, int number, String name) {
        PostageThread muted = PostageThreads.mute();
        try {
            if (top + 1 == stack.length) {
                starts = copy(starts, starts.length, new long[(2 * stack.length + 1) * TOTALS]);
                stack = withRoom(stack, top + 1);
            }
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
            families = copy(families, rows, new String[2 * rows]);
        }
        for (int column = 0; column < WIDTH; column++) {
            cells[rows * WIDTH + column] = 0;
        }
        keys[rows] = (long) classNumber << Integer.SIZE | number;
        names[rows] = name;
        families[rows] = null;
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
