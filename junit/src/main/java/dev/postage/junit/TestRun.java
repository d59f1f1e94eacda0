package dev.postage.junit;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store.CloseableResource;

/**
 * What the measured tests of one run have in common. When the run ends, it names the baseline entries that are left without a test,
 * or removes them if baselines are being renewed. Not earlier, because a renamed test may still claim one. Threads: any.
 */
final class TestRun implements CloseableResource, AutoCloseable {
    private final List<String> obsolete;
    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private final Set<String> methods = ConcurrentHashMap.newKeySet();

    private TestRun(Class<?> anyTest) {
        try {
            this.obsolete = new ObsoleteEntries(anyTest).among(BaselineEntries.names());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the baselines in " + Places.baselines(), e);
        }
    }

    static TestRun of(ExtensionContext context) {
        return context.getRoot()
                .getStore(Namespace.create(TestRun.class))
                .getOrComputeIfAbsent(TestRun.class, key -> new TestRun(context.getRequiredTestClass()), TestRun.class);
    }

    /** The baseline entries whose class or method was gone when the run began. */
    List<String> obsolete() {
        return obsolete;
    }

    /** Notes that a test runs, and returns its name, which is by position if other arguments had the same labels. */
    TestName register(TestName name) {
        methods.add(name.withoutLabels());
        if (names.add(name.toString())) {
            return name;
        }
        names.add(name.unlabelled().toString());
        return name.unlabelled();
    }

    @Override
    public void close() throws IOException {
        List<String> unused =
                BaselineEntries.names().stream().filter(this::isUnused).toList();
        if (unused.isEmpty()) {
            return;
        }
        if (CostMode.current() != CostMode.RENEW) {
            BuildLog.print("These baseline entries match no test that ran:\n  " + String.join("\n  ", unused)
                    + "\nIf the tests or their arguments are gone, -Dpostage.cost=renew removes the entries.");
            return;
        }
        try {
            BuildLog.print(new PostageCommand().withAll("remove", unused).run().text());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while obsolete baseline entries were removed");
        }
    }

    /** Whether its test is gone, or ran only with other arguments. */
    private boolean isUnused(String entry) {
        return obsolete.contains(entry)
                || (!names.contains(entry) && methods.stream().anyMatch(method -> TestName.isOf(entry, method)));
    }
}
