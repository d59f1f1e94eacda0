package dev.postage.agent.repeats;

import dev.postage.agent.boot.PostageMethodCosts;
import dev.postage.agent.boot.PostageRepeats;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.agent.counts.SqlKind;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;

/**
 * Chooses the messages of one thread that are watched, and mutes the thread while they are examined. A message is an
 * outermost call of the user's code. In a program, the method must already have run a few times, which rules out a main
 * loop.
 */
public final class RepeatWatcher extends PostageRepeats {
    private static final int CALLS_OF_A_LOOP = 3;

    /**
     * The number of each method's first messages that are all watched. After that, eight are watched for each doubling.
     */
    private static final int FIRST_MESSAGES = 24;

    /** How many reads of static fields a watched message may make. */
    private static final int MOST_READS = 20_000;

    /** How often the outermost method of the current message is on the stack. */
    private int rootDepth;

    /** The call depth in the user's code. Only its changes within a watched message matter. */
    private int depth;

    private int reads;

    /** Null unless the watcher is active. */
    private WatchedMessage message;

    private RepeatWatcher() {}

    /** To be called before any class is instrumented. Initialising classes later would use up identity hash codes. */
    public static void install() throws ClassNotFoundException {
        for (Class<?> type : List.of(
                WatchedSite.class,
                WatchedSite.Tally.class,
                WatchedCall.class,
                WatchedCall.Outcome.class,
                WatchedMessage.class,
                WatchedMessage.Query.class,
                WatchedMessage.Shared.class,
                ReadOnlySql.class,
                SqlKind.class,
                FieldLayouts.Declared.class,
                FieldLayouts.Fields.class)) {
            Class.forName(type.getName());
        }
        var unused = new StateDigest().of(new ArrayList<>(List.of("")));
        first = new RepeatWatcher();
    }

    @Override
    protected PostageRepeats forThread() {
        PostageThread muted = PostageThreads.mute();
        try {
            return new RepeatWatcher();
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    @Override
    protected boolean methodBegins(int classNumber, int number) {
        depth++;
        if (root != 0) {
            rootDepth += key(classNumber, number) == root ? 1 : 0;
            if (active) {
                message.methods++;
            }
            return false;
        }
        WatchedSite method = WatchedSite.of(classNumber, number, "", 0);
        long count = ++method.calls - (PostageMethodCosts.on ? 0 : CALLS_OF_A_LOOP);
        root = count > 0 ? key(classNumber, number) : 0;
        rootDepth = 1;
        if (root != 0 && (count <= FIRST_MESSAGES || 16 * (count & -count) > count)) {
            PostageThread muted = PostageThreads.mute();
            try {
                message = new WatchedMessage();
                reads = 0;
                countWatchers(1);
                active = true;
            } finally {
                PostageThreads.unmute(muted);
            }
        }
        return active;
    }

    @Override
    protected void methodEnds(int classNumber, int number) {
        if (key(classNumber, number) == root && --rootDepth == 0) {
            messageEnds();
        } else if (active) {
            dropThrownCalls();
        }
        depth--;
    }

    private static synchronized void countWatchers(int change) {
        activeWatchers += change;
    }

    private void dropThrownCalls() {
        while (message.open != null && message.open.depth >= depth) {
            message.open = message.open.caller;
        }
    }

    @Override
    protected void messageEnds() {
        root = 0;
        stopWatching(true);
    }

    private void stopWatching(boolean atEnd) {
        if (active) {
            active = false;
            PostageThread muted = PostageThreads.mute();
            try {
                countWatchers(-1);
                message.close(atEnd);
            } finally {
                message = null;
                PostageThreads.unmute(muted);
            }
        }
    }

    @Override
    protected boolean callBegins(int classNumber, int number, String name, int traits) {
        dropThrownCalls();
        WatchedSite site = WatchedSite.of(classNumber, number, name, traits);
        if (site.isCheap() || message.isFull()) {
            return false;
        }
        PostageThread muted = PostageThreads.mute();
        try {
            message.open = new WatchedCall(site, message.open, depth);
            return true;
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    @Override
    protected PostageRepeats add(Object operand, long number) {
        PostageThread muted = PostageThreads.mute();
        try {
            WatchedCall call = message.open;
            if (call == null) {
                message.takes(operand, number);
            } else {
                call.operands = Arrays.copyOf(call.operands, call.operands.length + 1);
                call.operands[call.operands.length - 1] = operand;
                call.numbers = StateDigest.mix(call.numbers, number);
            }
            return this;
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    @Override
    protected void operandsEnd() {
        PostageThread muted = PostageThreads.mute();
        try {
            if (message.open != null) {
                message.open.cost = -instructions();
                message.begin();
            }
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    @Override
    protected void callEnds(int classNumber, int number, Object result, long resultNumber) {
        WatchedCall call = message.open;
        if (call != null && call.depth == depth && call.site == WatchedSite.find(classNumber, number)) {
            PostageThread muted = PostageThreads.mute();
            try {
                call.cost += instructions();
                message.end(result, resultNumber);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
    }

    @Override
    protected void shares(Object value) {
        if (++reads > MOST_READS) {
            stopWatching(false);
        } else if (message.open != null) {
            PostageThread muted = PostageThreads.mute();
            try {
                message.share(value);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
    }

    @Override
    protected void shares(long value) {
        message.statics += StateDigest.mix(0, value);
    }

    @Override
    protected void change(int kind) {
        if (kind == LOCK) {
            message.locks();
            return;
        }
        WatchedCall call = message.open;
        // a method whose purpose is to store a value is needed, even if the tests had left the same value there
        boolean isPurpose =
                kind == STORE && call != null && call.site.has(RepeatedCall.VOID) && depth == call.depth + 1;
        if (isPurpose) {
            call.site.spoilt = true;
        }
        message.effects += kind == STORE ? 0 : 1;
        if (kind == BARRIER) {
            message.interrupted = true;
            statement(null);
        }
    }

    @Override
    protected void file(Object file) {
        PostageThread muted = PostageThreads.mute();
        try {
            if (file instanceof ZipEntry entry) {
                message.opens(entry.getName(), entry.getCrc());
            } else {
                // a Path caches its string, which would save the program that work
                String name =
                        file instanceof Path path ? withoutDot(path.resolve(".").toString()) : (String) file;
                message.opens(name, versionOf(new File(name)));
            }
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    private static String withoutDot(String path) {
        return path.substring(0, Math.max(0, path.length() - 2));
    }

    /**
     * A number that changes with a file's content. A device or a file in {@code /proc} has no length, and gets a new
     * number each time.
     */
    private static long versionOf(File file) {
        return file.length() == 0 ? System.nanoTime() : StateDigest.mix(file.length(), file.lastModified());
    }

    @Override
    protected long digest(Object value, long number) {
        PostageThread muted = PostageThreads.mute();
        try {
            int omissions = message.digest.omissions;
            long digest = StateDigest.mix(message.digest.of(value), number) | 1;
            return message.digest.omissions == omissions ? digest : 0;
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    @Override
    protected long[] query(String sql) {
        PostageThread muted = PostageThreads.mute();
        try {
            if (!ReadOnlySql.matches(sql)) {
                return null;
            }
            long[] digests = new long[1 + sql.length() - sql.replace("?", "").length()];
            for (int i = 0; i < sql.length(); i++) {
                digests[0] = StateDigest.mix(digests[0], sql.charAt(i));
            }
            return digests;
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    @Override
    protected void statement(long[] query) {
        PostageThread muted = PostageThreads.mute();
        try {
            message.effects++;
            if (query == null) {
                message.forget();
            } else if (message.open != null && !message.isFull()) {
                message.query(query);
            }
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    @Override
    public String findings() {
        return WatchedSite.findings();
    }
}
