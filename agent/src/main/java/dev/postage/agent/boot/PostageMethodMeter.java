package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * Totals the cost of the project's methods, with their callees, in one test, request or thread. A method's cost is the
 * growth of three running totals while it is on the stack, so no call paths are needed. Only one thread writes to it.
 *
 * <p>{@linkplain PostageScaffolding Scaffolding} has rows with an empty name, and pauses the running totals.
 *
 * <p>It assumes that a thread's calls nest, and that all counted work reaches it before the method that did it ends.
 * These are its hazards:
 *
 * <ol>
 *   <li>An exception can skip the end of a call, so {@link #leave} also ends the frames above a method.
 *   <li>Recursion would count work twice, so only a method's outermost frame is charged.
 *   <li>A logger can call back into the main code, so its {@linkplain #startStopwatch stopwatch} stops while another
 *       frame runs.
 *   <li>A {@linkplain PostageFastPath leaf} runs without a frame, so whatever interrupts one calls {@link #openLeaf}.
 *   <li>The stack can overflow at any call, even in here. The test is then left out, so its totals may be wrong. But an
 *       exception of the meter's own would skip the callback that ends the test. So no call may come between the
 *       updates of {@link #top} and of a row's {@link #DEPTH}, by which {@code leave} knows that it will find a frame.
 * </ol>
 *
 * <p>With {@code methods=FILE}, each call in the listed source files is totalled too. With {@code methods=lines} every
 * call is, and its total leaves out the project's code below it, so that the lines add up.
 */
public final class PostageMethodMeter extends PostageMethodRows {
    // A frame is the offset of its row, followed by these flags.
    static final int CALL_SITE = 1;
    static final int IN_SUPER_CALL = 2;
    static final int NOT_MAIN = 4;
    static final int SCAFFOLDING = 8;
    static final int IN_RECORD = 16;
    static final int IN_LOGGER = 32;
    static final int OUTERMOST = 64;
    static final int TIMED = 128;
    static final int FLAG_BITS = 8;

    /** The value of {@link #leaf} that closes the fast path. */
    private static final int SLOW = -1;

    private static final int RARE_TOTALS = WIDTH - LEFT_OUT;

    // After its running totals, a frame has its stopwatch and the instructions of the string that it formatted last.
    private static final int STOPWATCH = 3 + RARE_TOTALS;
    private static final int FORMATTING = STOPWATCH + 1;
    static final int TOTALS = FORMATTING + 1;

    /** A call that loads or initialises this many classes is taken to fill a library's caches too. */
    static final int ONE_TIME_STEPS_OF_FIRST_USE = 4;

    /** Whether its thread or slice has ended; only kept for background work. */
    public volatile boolean ended;

    /** How many frames are on the stack. */
    public int top;

    /** How many of them are not the main code's. */
    int otherFrames;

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

    /** The row of the leaf that is running. Otherwise 0 if the fast path is open, or {@link #SLOW}. */
    int leaf = SLOW;

    private long compilingBefore;

    /** The running totals from {@link #LEFT_OUT} on. */
    private final long[] rare = new long[RARE_TOTALS];

    /** How many frames have noted those. The others need not, since they have not changed in their time. */
    int framesWithRare;

    /** For each frame, the running totals when it began to be charged. Frame 0 has those of the latest pause. */
    long[] starts = new long[TOTALS];

    int[] stack = new int[1];

    /** Drops all rows. */
    public void clear() {
        dropRows();
        leaf = SLOW;
        top = 0;
        otherFrames = 0;
        locks = null;
        paused = false;
        framesWithRare = 0;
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

    /** Gives the running leaf a frame, if there is one. Nothing has been counted since it began. */
    void openLeaf() {
        if (leaf > 0) {
            pushLeaf();
        }
    }

    @DontInline
    private void pushLeaf() {
        int row = leaf;
        leaf = 0;
        closeTally(row);
        cells[row + CALLS]++;
        long key = keys[row / WIDTH];
        push(rowFor((int) (key >>> Integer.SIZE), (int) key, names[row / WIDTH]), 0);
    }

    /** Finds or adds a row, and makes room for one more frame. */
    int rowFor(int classNumber, int number, String name) {
        openLeaf();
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
        if ((flags & NOT_MAIN) != 0) {
            otherFrames++;
        } else if (!hasMainFrames()) {
            message++;
        }
        starts[top * TOTALS + STOPWATCH] -= instructions;
        afterMock = -1;
        cells[row + DEPTH]++;
        stack[++top] = row << FLAG_BITS | flags | (outermost ? OUTERMOST : 0);
        chooseNextPath();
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
            boolean charged = stopCharging();
            cells[row + FIRST_USES] += charged || (frame & OUTERMOST) == 0 ? 0 : 1;
        } else if ((frame & OUTERMOST) != 0) {
            charge(top, cells);
        }
        if ((frame & OUTERMOST) != 0 && thrown) {
            cells[row + THROWN]++;
        }
        otherFrames -= (frame & NOT_MAIN) == 0 ? 0 : 1;
        cells[row + DEPTH]--;
        framesWithRare = framesWithRare < top ? framesWithRare : top - 1;
        if (isExclusive(stack[--top])) {
            startCharging(top, stack[top] >> FLAG_BITS);
        }
        starts[top * TOTALS + STOPWATCH] += instructions;
        chooseNextPath();
    }

    void chooseNextPath() {
        leaf = top > 0 && !topHas(SCAFFOLDING | TIMED) && afterMock < 0 && !PostageFastPath.off ? 0 : SLOW;
    }

    void mockReturned() {
        afterMock = instructions;
        leaf = SLOW;
    }

    /** Begins to measure a call that the innermost frame makes. */
    void startStopwatch() {
        starts[top * TOTALS + STOPWATCH] = instructions;
        setFlag(TIMED, true);
        leaf = SLOW;
    }

    /** The instructions of that call, without the methods that have frames and all that they call. */
    long stopStopwatch() {
        setFlag(TIMED, false);
        return instructions - starts[top * TOTALS + STOPWATCH];
    }

    /** Sets what the innermost frame has spent on formatting a string, and returns the previous value. */
    long swapFormatting(long amount) {
        long previous = starts[top * TOTALS + FORMATTING];
        starts[top * TOTALS + FORMATTING] = amount;
        return previous;
    }

    /** Whether a frame is only charged while it is on top. */
    static boolean isExclusive(int frame) {
        return PostageMethodCosts.byLine && (frame & CALL_SITE) != 0;
    }

    void startCharging(int frame, int row) {
        if (PostageMethodCosts.byLine) {
            oneTimeSteps = 0;
            compilingBefore = cells[row + COMPILING];
        }
        noteTotals(frame);
        framesWithRare = framesWithRare < frame ? framesWithRare : frame - 1;
    }

    private void noteTotals(int frame) {
        starts[frame * TOTALS] = instructions;
        starts[frame * TOTALS + 1] = objects;
        starts[frame * TOTALS + 2] = arrayBytes;
    }

    /**
     * Charges the exclusive frame on top. Returns false if its work was a first use, and is therefore counted
     * separately.
     */
    private boolean stopCharging() {
        if (oneTimeSteps >= ONE_TIME_STEPS_OF_FIRST_USE) {
            cells[(stack[top] >> FLAG_BITS) + COMPILING] = compilingBefore;
            cells[(stack[top] >> FLAG_BITS) + FIRST_USES] += (instructions - starts[top * TOTALS]) << FIRST_USE_BITS;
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
        for (int i = 0; frame <= framesWithRare && i < RARE_TOTALS; i++) {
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
        leaf = SLOW;
    }

    /** Charges all methods on the stack, in a column from {@link #LEFT_OUT} on. */
    void addRare(int column, long amount) {
        if (hasMainFrames()) {
            for (; framesWithRare < top; framesWithRare++) {
                System.arraycopy(rare, 0, starts, (framesWithRare + 1) * TOTALS + 3, RARE_TOTALS);
            }
            rare[column - LEFT_OUT] += amount;
        }
    }

    boolean hasMainFrames() {
        return top > otherFrames;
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
        openLeaf();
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
     * Charges a lock operation to all calls, and a shared lock to those that have begun since it was last taken.
     *
     * @param takenAt the {@link #instructions} at that time; negative if it is new
     */
    void chargeLock(long takenAt, boolean shared) {
        for (int frame = top; frame > 0; frame--) {
            if ((stack[frame] & OUTERMOST) != 0) {
                int row = stack[frame] >> FLAG_BITS;
                cells[row + LOCKS]++;
                if (shared && starts[frame * TOTALS] > takenAt) {
                    cells[row + SHARED_LOCKS]++;
                }
            }
        }
    }

    @DontInline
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
}
