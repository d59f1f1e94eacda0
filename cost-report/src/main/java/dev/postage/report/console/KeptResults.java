package dev.postage.report.console;

import dev.postage.report.config.selection.UsageException;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportStreams;
import dev.postage.report.files.CacheFolder;
import dev.postage.report.files.OutputFile;
import dev.postage.report.files.PrivateFolder;
import dev.postage.report.files.Sha256;
import dev.postage.report.measure.runner.ResultCache;
import dev.postage.report.result.Result;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * The results of the latest measurements, in Postage's cache, so that their details take no second run. Each has an ID of decimal
 * digits, which depends only on its content.
 */
public final class KeptResults {
    private static final int MAX_RESULTS = 50;
    private static final long MAX_BYTES = 64L << 20;
    private static final long IDS = 100_000_000;

    private final Optional<CacheFolder> folder;

    /** Starts the names of the entries of the working directory. */
    private final String project;

    public KeptResults(Console console) {
        folder = new ResultCache(console.environment())
                .root()
                .map(root -> new CacheFolder(root.resolve("reports"), ".json.gz"));
        project = Sha256.abbreviated(console.directory().toString());
    }

    /** Keeps a result and returns its ID; empty if the cache is off or cannot be written. */
    Optional<String> keep(Result result) {
        if (folder.isEmpty()) {
            return Optional.empty();
        }
        try {
            PrivateFolder.makeAll(folder.get().path());
            byte[] packed = ReportStreams.pack(result);
            CRC32 checksum = new CRC32();
            checksum.update(packed);
            String id = String.format(Locale.ROOT, "%08d", checksum.getValue() % IDS);
            Path entry = folder.get().entry(project + id);
            OutputFile.write(entry, packed);
            folder.get().keepLatest("", MAX_RESULTS);
            folder.get().keepBytes(MAX_BYTES);
            return Optional.of(id).filter(_ -> Files.exists(entry));
        } catch (IOException | UncheckedIOException _) {
            return Optional.empty();
        }
    }

    /**
     * The result with this ID, wherever it was measured, or the latest of the working directory if the ID is empty.
     *
     * @throws UsageException if there is none, or it is damaged
     * @throws IOException if the cache cannot be read
     */
    public Result find(String id) throws IOException {
        List<Path> entries = folder.isEmpty() ? List.of() : folder.get().latest(id.isEmpty() ? project : "");
        Path entry = entries.stream()
                .filter(file -> id.isEmpty() || file.getFileName().toString().startsWith(id + "-", project.length()))
                .findFirst()
                .orElseThrow(() -> new UsageException("Postage's cache has no result "
                        + (id.isEmpty() ? "for this folder" : id) + ". Measure again with --verbose"));
        try (InputStream in = Files.newInputStream(entry)) {
            return ReportStreams.unpack(in);
        } catch (DocumentException _) {
            throw new UsageException("the result in " + entry + " is damaged. Measure again with --verbose");
        }
    }
}
