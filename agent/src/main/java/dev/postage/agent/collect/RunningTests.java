package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageExecution;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the name of the test that has been running longest in the first line of a file, for the progress of the command
 * that started the build. That line is empty between tests, and anything after it is stale. Thread-safe.
 */
public final class RunningTests {
    private final Path path;
    private final List<PostageExecution> running = new ArrayList<>();
    private final List<String> names = new ArrayList<>();

    /** Null until the first test. */
    private RandomAccessFile file;

    private boolean unwritable;

    public RunningTests(Path path) {
        this.path = path;
    }

    synchronized void begins(PostageExecution test, String name) {
        running.add(test);
        names.add(name);
        if (running.size() == 1) {
            showOldest();
        }
    }

    /** Does nothing for an invocation that is not a test. */
    synchronized void ends(PostageExecution invocation) {
        int position = running.indexOf(invocation);
        if (position >= 0) {
            running.remove(position);
            names.remove(position);
        }
        if (position == 0) {
            showOldest();
        }
    }

    private void showOldest() {
        if (unwritable) {
            return;
        }
        String name = names.isEmpty() ? "" : names.get(0);
        try {
            if (file == null) {
                file = new RandomAccessFile(path.toFile(), "rw");
            }
            file.seek(0);
            file.write(name.concat("\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException | SecurityException e) {
            // the counts don't depend on it
            unwritable = true;
        }
    }
}
