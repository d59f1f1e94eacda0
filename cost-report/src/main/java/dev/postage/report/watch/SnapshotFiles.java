package dev.postage.report.watch;

import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.files.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Where a snapshot is saved: a file whose name ends in {@code .counts}, or a folder with a file for each JVM. */
public final class SnapshotFiles {
    private final Path target;
    private final boolean singleFile;
    private final Path folder;

    /**
     * Checks the target before any snapshot is taken.
     *
     * @throws IOException if it cannot be written, or would be mixed up with the files that are read
     */
    public SnapshotFiles(Path target, List<Instances> sources) throws IOException {
        this.target = target;
        this.singleFile = target.toString().endsWith(Instance.ENDING);
        this.folder = singleFile ? target.getParent() : target;
        OutputFile.requireWithFolder(file("snapshot"));
        for (Instances source : sources) {
            for (Path path : source.paths()) {
                if (isSame(path, folder) || isSame(path, target) || isSame(path.resolveSibling("."), target)) {
                    throw new IOException(
                            "cannot save the snapshot in " + path + ", which it is taken from. Choose another place");
                }
            }
        }
    }

    private static boolean isSame(Path one, Path other) throws IOException {
        return Files.exists(one) && Files.exists(other) && Files.isSameFile(one, other);
    }

    private Path file(String jvm) {
        return singleFile ? target : target.resolve(jvm + Instance.ENDING);
    }

    /**
     * Saves a snapshot, in place of any earlier one of the same JVMs.
     *
     * @throws IOException if a single file is to hold several JVMs, or the folder has the counts of others
     */
    public void write(LiveSnapshot snapshot) throws IOException {
        Map<String, RawCounts> jvms = snapshot.byName();
        if (singleFile && jvms.size() > 1) {
            throw new IOException(
                    "a counts file holds one JVM, but the snapshot has " + jvms.size() + ". Name a folder with -o");
        }
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        requireNoOthers(
                jvms.keySet().stream().map(jvm -> file(jvm).getFileName()).toList());
        for (Map.Entry<String, RawCounts> jvm : jvms.entrySet()) {
            write(jvm.getValue(), file(jvm.getKey()));
        }
    }

    private void requireNoOthers(List<Path> names) throws IOException {
        for (Instance existing : singleFile ? List.of(new Instance(target)) : Instances.in(folder)) {
            if (existing.isClaimed() || !names.contains(existing.path().getFileName())) {
                throw new IOException(
                        existing.path()
                                + " belongs to another JVM, and would be mixed up with this snapshot. Choose another place with -o");
            }
        }
    }

    /** Writes the counts through a temporary file. The agent's writer would replace a symbolic link or a pipe. */
    private static void write(RawCounts counts, Path file) throws IOException {
        Path temporary = Files.createTempFile(file.getParent(), "snapshot", ".part");
        try {
            CountsWriter.write(counts, temporary);
            OutputFile.copy(temporary, file);
        } finally {
            Files.delete(temporary);
        }
    }
}
