package dev.postage.agent.boot;

/**
 * The table that a {@link PostageMethodMeter} fills. Each method has a row, and so has each call in a changed file. The
 * constants are the columns of a row, and a row is known by its offset in {@link #cells}. Only one thread writes to it.
 */
public abstract class PostageMethodRows {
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

    /** How many of its calls were not charged, because they set up a library; above that, their instructions. */
    public static final int FIRST_USES = 14;

    /** The bits of that column that count the calls. The two numbers share it, because a wider row would be slower. */
    public static final int FIRST_USE_BITS = 26;

    /** Its instructions without its callees; only by line, and only in a meter that may become background work. */
    public static final int OWN = 15;

    /** The first of the events that all rows on the stack are charged for. */
    public static final int STATEMENTS = 16;

    static final int HTTP_CALLS = 17;
    static final int ROWS = 22;

    /** How often its calls took a lock, and the different locks that were older than the call. */
    public static final int LOCKS = 23;

    static final int SHARED_LOCKS = 24;

    /** The size of the arrays and other objects that are measured as they are allocated. */
    public static final int ARRAY_BYTES = 25;

    /** The instructions, objects and bytes of arrays that are left out. The rarer running totals begin here. */
    static final int LEFT_OUT = 26;

    /** The instructions of single log lines, and of the method handles that implement a record's methods. */
    public static final int INCIDENTAL = 29;

    public static final int MOCK_CALLS = 30;

    /** How often the main code has waited or polled for input. */
    static final int TURNS = 31;

    /** The number of columns. */
    public static final int WIDTH = 32;

    // A tally begins with the offset of its row, or with 0 while it is closed.
    static final int TALLIED_CALLS = 1;
    static final int TALLIED_INSTRUCTIONS = 2;
    static final int TALLY_WIDTH = 3;

    /** The offset of a row must fit into a frame, beside its flags. */
    static final int MOST_ROWS = (1 << 23) / WIDTH;

    /** Whether it belongs to a slice, which the slices of other requests may interrupt, or to a whole thread. */
    public boolean ofSlice;

    /** The rows, one after the other, without their {@link #tallies}. Row 0 is unused. */
    public long[] cells = new long[WIDTH];

    /** By row, the class number in the upper half and the number within the class in the lower. */
    public long[] keys = new long[1];

    public String[] names = new String[1];

    /** By row, the name that it shares with methods of other anonymous classes; null for any other row. */
    String[] families = new String[1];

    /** How many rows are in use, including row 0. */
    public int rows = 1;

    /**
     * The calls of leaves that had no frame, by {@linkplain PostageHotSlots#leaves their numbers}. That is a constant
     * for C2, whereas finding a row takes five loads. Number 0 stands for the rows without a tally.
     */
    long[] tallies = new long[TALLY_WIDTH];

    /** By row, the offset of its tally. */
    private int[] tallyOffsets = new int[1];

    private boolean heapWasFull;

    /** By class number and by number within the class, the offset of the row; 0 if there is none. */
    private int[][] offsets = {};

    PostageMethodRows() {}

    void dropRows() {
        for (; rows > 1; rows--) {
            offsets[(int) (keys[rows - 1] >>> Integer.SIZE)][(int) keys[rows - 1]] = 0;
            for (int i = 0; i < TALLY_WIDTH; i++) {
                tallies[tallyOffsets[rows - 1] + i] = 0;
            }
        }
    }

    /** Returns 0 if the method has no row. */
    int find(int classNumber, int number) {
        int[] ofClass = classNumber < offsets.length ? offsets[classNumber] : null;
        return ofClass == null || number >= ofClass.length ? 0 : ofClass[number];
    }

    /** The caller must be muted. */
    void addRow(int classNumber, int number, String name) {
        if (classNumber >= offsets.length) {
            offsets = copy(offsets, offsets.length, new int[2 * classNumber + 1][]);
        }
        offsets[classNumber] = withRoom(offsets[classNumber] == null ? new int[0] : offsets[classNumber], number);
        if (rows == MOST_ROWS) {
            PostageMethodCosts.overflowed = true;
            offsets[classNumber][number] = WIDTH;
            return;
        }
        if (rows == names.length) {
            cells = copy(cells, rows * WIDTH, new long[2 * rows * WIDTH]);
            keys = copy(keys, rows, new long[2 * rows]);
            families = copy(families, rows, new String[2 * rows]);
            tallyOffsets = copy(tallyOffsets, rows, new int[2 * rows]);
            // last, so that all of them grow again if the stack has overflowed on the way
            names = copy(names, rows, new String[2 * rows]);
        }
        for (int column = 0; column < WIDTH; column++) {
            cells[rows * WIDTH + column] = 0;
        }
        keys[rows] = (long) classNumber << Integer.SIZE | number;
        names[rows] = name;
        families[rows] = null;
        tallyOffsets[rows] = 0;
        offsets[classNumber][number] = rows++ * WIDTH;
    }

    /** Lets the leaf with this number run without a frame, unless it lacks a row or a number, or is on the stack. */
    void openTally(int row, int leaf) {
        int tally = TALLY_WIDTH * leaf;
        if (row != 0 && leaf != 0 && cells[row + DEPTH] == 0 && (tally < tallies.length || growTallies(tally))) {
            tallyOffsets[row / WIDTH] = tally;
            tallies[tally] = row;
        }
    }

    /**
     * Enlarges the tallies, and returns false if the heap is full. Tallies only save time, so the program must not fail
     * for them, or collect its garbage again and again.
     */
    private boolean growTallies(int tally) {
        if (heapWasFull) {
            return false;
        }
        PostageThread muted = PostageThreads.mute();
        try {
            tallies = copy(tallies, tallies.length, new long[2 * tally]);
        } catch (OutOfMemoryError full) {
            heapWasFull = true;
        } finally {
            PostageThreads.unmute(muted);
        }
        return !heapWasFull;
    }

    /** A leaf gets a frame, so that any further call of it would be recursive. */
    void closeTally(int row) {
        tallies[tallyOffsets[row / WIDTH]] = 0;
    }

    /** Adds a row's tally to a copy of its cells. Any thread may ask. */
    public void addTally(int row, long[] copy) {
        int[] ofRows = tallyOffsets;
        long[] all = tallies;
        int tally = row / WIDTH < ofRows.length ? ofRows[row / WIDTH] : 0;
        if (tally < all.length) {
            copy[CALLS] += all[tally + TALLIED_CALLS];
            copy[INSTRUCTIONS] += all[tally + TALLIED_INSTRUCTIONS];
            copy[OWN] += PostageMethodCosts.byLine && ofSlice ? all[tally + TALLIED_INSTRUCTIONS] : 0;
        }
    }

    static int[] withRoom(int[] array, int index) {
        return index < array.length ? array : copy(array, array.length, new int[2 * index + 1]);
    }

    static <T> T copy(T array, int length, T larger) {
        System.arraycopy(array, 0, larger, 0, length);
        return larger;
    }
}
