package dev.postage.report.watch;

import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.watch.costs.ServiceTotals;
import dev.postage.report.watch.costs.SnapshotDifference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The counts of those JVMs of a service that have handled a request. */
public final class LiveSnapshot {
    private final List<Jvm> jvms;

    private record Jvm(Path file, RawCounts counts) {
        ServiceCounts service() {
            return counts.service().orElseThrow();
        }

        String name() {
            return file.getFileName().toString().replaceFirst("\\.counts$", "");
        }
    }

    private LiveSnapshot(List<Jvm> jvms) {
        this.jvms = jvms;
    }

    /**
     * Asks the running JVMs for a snapshot, and reads the files of the others.
     *
     * @param detailed whether methods and call paths are wanted besides the rows
     * @param notes told, on any thread, of snapshots that are old or less detailed
     * @throws IOException if a file is damaged, a running JVM does not answer, or two files are from the same JVM
     */
    public static LiveSnapshot take(Instances instances, boolean detailed, Consumer<String> notes)
            throws IOException, InterruptedException {
        SnapshotRequest request = detailed ? SnapshotRequest.ALL : SnapshotRequest.ROWS;
        List<Optional<Jvm>> found = Instances.forAll(
                instances.find(),
                instance -> instance.fresh(request, notes).map(counts -> new Jvm(instance.path(), counts)));
        LiveSnapshot snapshot =
                new LiveSnapshot(found.stream().flatMap(Optional::stream).toList());
        snapshot.requireDistinct();
        return snapshot;
    }

    private void requireDistinct() throws IOException {
        for (Jvm jvm : jvms) {
            Path first = find(jvm).orElseThrow().file();
            if (!first.equals(jvm.file())) {
                throw new IOException(
                        first + " and " + jvm.file() + " are snapshots of the same JVM, so they cannot be added up."
                                + " For their difference, name the earlier one with --since");
            }
        }
    }

    private Optional<Jvm> find(Jvm wanted) {
        return jvms.stream()
                .filter(jvm -> SnapshotDifference.sameJvm(jvm.service(), wanted.service()))
                .findFirst();
    }

    /**
     * What has happened since an earlier snapshot. A JVM whose first request came after it is included in full, and one that had already
     * ended is left out.
     *
     * @throws IOException if that snapshot is not an earlier one of the same JVMs
     */
    public LiveSnapshot since(LiveSnapshot earlier, Consumer<String> notes) throws IOException {
        requireAllOf(earlier);
        List<Jvm> differences = new ArrayList<>();
        for (Jvm jvm : jvms) {
            Optional<Jvm> before = earlier.find(jvm);
            if (before.isEmpty()) {
                earlier.requireOlderThan(jvm);
                notes.accept("the JVM of " + jvm.file()
                        + " had its first request in this period, and is included from then on");
                differences.add(jvm);
            } else if (before.get().service().untilMs() != jvm.service().untilMs()) {
                differences.add(difference(before.get(), jvm));
            }
        }
        return new LiveSnapshot(differences);
    }

    private void requireAllOf(LiveSnapshot earlier) throws IOException {
        for (Jvm jvm : earlier.jvms) {
            if (find(jvm).isEmpty()) {
                throw new IOException("there is no later snapshot of the JVM in " + jvm.file()
                        + ". Both snapshots must be from the same start of a JVM, so take a new one after a restart");
            }
        }
    }

    private void requireOlderThan(Jvm added) throws IOException {
        if (jvms.stream()
                .anyMatch(jvm -> jvm.service().untilMs() > added.service().sinceMs())) {
            throw new IOException("the earlier snapshot lacks the JVM of " + added.file()
                    + ", which had already handled requests. Name the same JVMs for both snapshots");
        }
    }

    private static Jvm difference(Jvm before, Jvm now) throws IOException {
        if (before.service().untilMs() > now.service().untilMs()) {
            throw new IOException(
                    before.file() + " is newer than " + now.file() + ". Swap them: --since takes the earlier snapshot");
        }
        return new Jvm(now.file(), SnapshotDifference.between(before.counts(), now.counts()));
    }

    /** Whether no request has ended. */
    public boolean isEmpty() {
        return jvms.stream().allMatch(jvm -> jvm.counts().points().isEmpty());
    }

    /** By the name of each JVM's file, without its ending. */
    public Map<String, ServiceTotals> totals() {
        Map<String, ServiceTotals> totals = new LinkedHashMap<>();
        byName().forEach((name, counts) -> totals.put(name, ServiceTotals.of(counts)));
        return totals;
    }

    /** JVMs in containers tend to have the same process ID, so equal names get their folder's name, and then a number. */
    Map<String, RawCounts> byName() {
        Map<String, RawCounts> named = new LinkedHashMap<>();
        for (Jvm jvm : jvms) {
            boolean shared = jvms.stream()
                            .filter(other -> other.name().equals(jvm.name()))
                            .count()
                    > 1;
            String wanted = shared ? jvm.file().getParent().getFileName() + "-" + jvm.name() : jvm.name();
            String name = wanted;
            for (int number = 2; named.containsKey(name); number++) {
                name = wanted + "-" + number;
            }
            named.put(name, jvm.counts());
        }
        return named;
    }
}
