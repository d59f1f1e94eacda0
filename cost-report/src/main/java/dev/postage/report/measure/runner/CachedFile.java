package dev.postage.report.measure.runner;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;

/** A file of the class cache. It has up to 100 MB, ends with the CRC-32 of its content, and is replaced but never modified. */
final class CachedFile {
    private static final int BUFFER = 1 << 16;

    private CachedFile() {}

    /**
     * Puts the file at the target, where it stays even if another command replaces or evicts it. The target must not be modified,
     * because it may be a hard link.
     *
     * @return false if the file is damaged; the target then does not exist
     */
    static boolean copyIfIntact(Path file, Path target) throws IOException {
        boolean intact = false;
        try {
            Files.deleteIfExists(target);
            linkOrCopy(file, target);
            intact = isIntact(target);
            return intact;
        } finally {
            if (!intact) {
                Files.deleteIfExists(target);
            }
        }
    }

    private static void linkOrCopy(Path file, Path target) throws IOException {
        try {
            Files.createLink(target, file);
        } catch (IOException | UnsupportedOperationException _) {
            // another file system, or one without links
            Files.copy(file, target);
        }
    }

    private static boolean isIntact(Path file) throws IOException {
        CRC32 checksum = new CRC32();
        byte[] buffer = new byte[BUFFER];
        try (InputStream in = Files.newInputStream(file)) {
            for (long left = Files.size(file) - Integer.BYTES; left > 0; left -= BUFFER) {
                checksum.update(buffer, 0, in.readNBytes(buffer, 0, (int) Math.min(left, BUFFER)));
            }
            byte[] end = in.readNBytes(Integer.BYTES);
            return end.length == Integer.BYTES && ByteBuffer.wrap(end).getInt() == (int) checksum.getValue();
        }
    }
}
