package dev.postage.agent.boot;

/**
 * The call paths of one thread, each with its counters. Only that thread writes them; marks read them from outside without
 * locks, which is exact for threads that are at rest.
 *
 * <p>Paths have a longest length, and all threads together a greatest number of them. What is called beyond is counted by
 * method alone, below a path of its own, so that sums stay what they are. So is what runs outside of delivery points, where
 * these are told apart.
 */
public final class PostageTree {
    /** Stands for a class at the begin of the paths that are not told apart. */
    public static final int LIMIT_REACHED = -1;

    /** How many methods a path may have; recursion goes deeper, and would cost memory for each step. */
    static final int LONGEST = 3_000;

    /** How many paths all threads may have: with marks and names each takes some 500 bytes of the heap in the end. */
    private static final int MOST = 1_000_000;

    /** How many more there may be once deliveries have begun: a large program's start must not use up what they need. */
    private static final int MORE_FOR_DELIVERIES = 200_000;

    /** Whether counters are kept by call path; to be set before anything is counted. */
    public static boolean on;

    /** Whether paths begin with delivery points; to be set before anything is counted. */
    public static boolean ofPoints;

    /** Size of a {@link PostageTreeNode} in bytes, without its counters. */
    public static long nodeBytes;

    /** Size of a {@link PostageTree} in bytes, without what it refers to. */
    public static long treeBytes;

    private static int made;
    private static int most = MOST;
    private static boolean delivering;

    /** Each path behind the one it goes on from; longer than there are paths. */
    public PostageTreeNode[] nodes = new PostageTreeNode[32];

    /** How many paths there are. */
    public volatile int number;

    /** How many of them count for the greatest number. */
    private int reserved;

    /** The path that the thread is on. */
    PostageTreeNode current;

    /** Pays for what is allocated; null when the agent does, at work. */
    private final PostageThread owner;

    /** Where methods are counted that were called beyond the limits; null before there are any. */
    private PostageTreeNode beyond;

    /** The same methods by their hash codes, with free places between them: there are thousands, called in any order. */
    private PostageTreeNode[] outsiders = new PostageTreeNode[0];

    private int outsiderNumber;

    /** How many of them the thread is inside of; one more outside of delivery points, where these begin paths. */
    private int outside;

    /** The lowest that this can be. */
    private int leastOutside;

    /** Whether paths have been told apart again since deliveries began. */
    private boolean resumed;

    /** The path from which the first of them was called. */
    private PostageTreeNode inside;

    PostageTree(PostageThread owner) {
        this.owner = owner;
        pay(treeBytes + PostageCounters.arrayBytes(nodes.length, 1));
        current = add(null, 0, 0, 0);
        if (ofPoints && owner != null) {
            inside = current;
            leastOutside = 1;
            outside = 1;
        }
    }

    /** The thread enters a delivery point and is inside of no other. */
    public void beginsPoint(PostageExecution point) {
        point.path = current;
        point.outside = outside;
        current = nodes[0];
        leastOutside = 0;
        outside = 0;
    }

    /** It leaves it. */
    public void endsPoint(PostageExecution point) {
        current = point.path;
        inside = nodes[0];
        leastOutside = 1;
        outside = point.outside;
    }

    /** Forgets how many paths there are: those so far are none of the program's. */
    static void begin() {
        change(-made);
    }

    /** The first delivery begins. */
    static void deliveriesBegin() {
        most = MOST + MORE_FOR_DELIVERIES;
        delivering = true;
    }

    /** An empty sum of trees. */
    public static PostageTree sum() {
        return new PostageTree(null);
    }

    /** The path on which the method is that the current one calls, for the first time or after another one. */
    PostageTreeNode called(int classNumber, int method, int slots) {
        if (outside > 0 && !resumes()) {
            return calledOutside(classNumber, method, slots);
        }
        PostageTreeNode callee = find(current, classNumber, method);
        if (callee == null) {
            if (current.depth >= LONGEST || !reserve()) {
                return calledOutside(classNumber, method, slots);
            }
            callee = add(current, classNumber, method, slots);
        }
        current.recent = callee;
        return callee;
    }

    /**
     * A thread whose start was beyond the limits may never leave the methods that it was inside of when deliveries began, so
     * what they call from then on begins paths of its own.
     */
    private boolean resumes() {
        if (!delivering || resumed || ofPoints) {
            return false;
        }
        resumed = true;
        outside = 0;
        current = nodes[0];
        return true;
    }

    private PostageTreeNode calledOutside(int classNumber, int method, int slots) {
        PostageTreeNode callee = outsider(classNumber, method);
        if (callee == null) {
            callee = addOutsider(classNumber, method, slots);
        }
        if (outside == 0) {
            inside = current;
        }
        outside++;
        return callee;
    }

    /**
     * The counters of a class whose objects a method makes: a path of its own, on which nothing runs.
     *
     * @param counts the method's
     */
    long[] made(long[] counts, int classNumber) {
        PostageTreeNode maker = current.counts == counts ? current : counts[0] < 0 ? null : at(counts);
        if (maker == null || counts[0] < 0) {
            return madeOutside(classNumber).counts;
        }
        PostageTreeNode below = find(maker, classNumber, 0);
        if (below == null) {
            below = reserve() ? add(maker, classNumber, 0, 2) : madeOutside(classNumber);
        }
        return below.counts;
    }

    private PostageTreeNode madeOutside(int classNumber) {
        PostageTreeNode below = outsider(classNumber, 0);
        return below == null ? addOutsider(classNumber, 0, 2) : below;
    }

    private PostageTreeNode addOutsider(int classNumber, int method, int slots) {
        if (beyond == null) {
            beyond = add(nodes[0], LIMIT_REACHED, 0, 0);
        }
        PostageTreeNode callee = add(beyond, classNumber, method, slots);
        callee.counts[0] = -callee.counts[0];
        keepOutsider(callee);
        return callee;
    }

    private PostageTreeNode outsider(int classNumber, int method) {
        if (outsiders.length == 0) {
            return null;
        }
        int place = place(outsiders, classNumber, method);
        return outsiders[place];
    }

    private void keepOutsider(PostageTreeNode callee) {
        if (++outsiderNumber * 2 > outsiders.length) {
            PostageTreeNode[] larger = new PostageTreeNode[outsiders.length == 0 ? 1024 : outsiders.length * 2];
            pay(PostageCounters.arrayBytes(larger.length, 1));
            for (int i = 0; i < outsiders.length; i++) {
                if (outsiders[i] != null) {
                    larger[place(larger, outsiders[i].classNumber, outsiders[i].method)] = outsiders[i];
                }
            }
            outsiders = larger;
        }
        outsiders[place(outsiders, callee.classNumber, callee.method)] = callee;
    }

    /** Where the method is, or the free place for it; the length is a power of two. */
    private static int place(PostageTreeNode[] table, int classNumber, int method) {
        int place = (classNumber * 0x9E3779B9 + method * 31) >>> 7 & table.length - 1;
        while (table[place] != null && (table[place].method != method || table[place].classNumber != classNumber)) {
            place = place + 1 & table.length - 1;
        }
        return place;
    }

    /** Among what a path has called; the search begins with the last one, behind which stands what was called next before. */
    private static PostageTreeNode find(PostageTreeNode caller, int classNumber, int method) {
        PostageTreeNode last = caller.recent;
        if (last == null) {
            return null;
        }
        PostageTreeNode callee = last;
        do {
            if (callee.method == method && callee.classNumber == classNumber) {
                return callee;
            }
            callee = callee.next;
        } while (callee != last);
        return null;
    }

    private PostageTreeNode add(PostageTreeNode caller, int classNumber, int method, int slots) {
        int place = number;
        if (place == nodes.length) {
            PostageTreeNode[] larger = new PostageTreeNode[place * 2];
            System.arraycopy(nodes, 0, larger, 0, place);
            pay(PostageCounters.arrayBytes(larger.length, 1));
            nodes = larger;
        }
        PostageTreeNode callee = new PostageTreeNode(caller, classNumber, method, new long[slots + 1]);
        pay(nodeBytes + PostageCounters.arrayBytes(slots + 1, 11));
        // from here on nothing is called, for which there might be no room on the stack
        callee.counts[0] = place;
        callee.next = callee;
        if (caller != null) {
            if (caller.recent != null) {
                callee.next = caller.recent.next;
                caller.recent.next = callee;
            }
            caller.recent = callee;
        }
        nodes[place] = callee;
        number = place + 1;
        return callee;
    }

    private void pay(long bytes) {
        if (owner != null) {
            owner.agentBytes += bytes;
        }
    }

    private boolean reserve() {
        boolean room = change(1);
        reserved += room ? 1 : 0;
        return room;
    }

    /** Changes the number of paths of all threads, unless there would be too many. */
    private static boolean change(int paths) {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            boolean room = paths <= 0 || made + paths <= most;
            made += room ? paths : 0;
            return room;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /** A method has ended that is not the one the thread seemed to be in: others have ended without telling. */
    void returned(long[] counts) {
        if (counts[0] < 0) {
            if (outside > leastOutside && --outside == 0) {
                current = inside;
            }
            return;
        }
        PostageTreeNode ended = at(counts);
        if (ended != null) {
            outside = leastOutside;
            current = ended.caller;
        }
    }

    /** A method goes on after an exception: whatever it had called has ended. */
    void caught(long[] counts) {
        PostageTreeNode left = counts[0] < 0 ? null : at(counts);
        if (left != null) {
            outside = leastOutside;
            current = left;
        }
    }

    /** The path with these counters; null when it is of another tree, as where a method was entered before counting began. */
    private PostageTreeNode at(long[] counts) {
        PostageTreeNode found = counts[0] < number ? nodes[(int) counts[0]] : null;
        return found != null && found.counts == counts ? found : null;
    }

    /** Adds the paths of a thread that has ended: all of them, or nothing to any count when memory is at its end. */
    public void add(PostageTree ended) {
        int before = number;
        PostageTreeNode[] places = new PostageTreeNode[ended.number];
        places[0] = nodes[0];
        for (int i = 1; i < places.length; i++) {
            PostageTreeNode path = ended.nodes[i];
            PostageTreeNode caller = places[numberOf(path.caller)];
            places[i] = path(caller, path.classNumber, path.method, path.counts.length - 1);
        }
        for (int i = 1; i < places.length; i++) {
            add(ended.nodes[i].counts, places[i].counts);
        }
        change(number - before - ended.reserved);
    }

    /** The path that goes on from one of this tree with a method, made where there is none; for sums. */
    public PostageTreeNode path(PostageTreeNode from, int classNumber, int method, int slots) {
        PostageTreeNode there = find(from, classNumber, method);
        return there == null ? add(from, classNumber, method, slots) : there;
    }

    private static void add(long[] more, long[] counts) {
        for (int k = 1; k < more.length; k++) {
            counts[k] += more[k];
        }
    }

    /** The place of a path among the {@link #nodes} of its tree. */
    public static int numberOf(PostageTreeNode path) {
        long number = path.counts[0];
        return (int) (number < 0 ? -number : number);
    }
}
