package dev.postage.report.measure.runner;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Packs a folder of small files into one file: the path, length and content of each, followed by a CRC-32 of the whole.
 */
final class FolderArchive {
    private FolderArchive() {}

    /** Packs all files in the folder. */
    static void write(Path folder, Path file) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(content);
        for (Path each : files(folder)) {
            byte[] bytes = Files.readAllBytes(each);
            out.writeUTF(folder.relativize(each).toString());
            out.writeInt(bytes.length);
            out.write(bytes);
        }
        CRC32 checksum = new CRC32();
        checksum.update(content.toByteArray());
        out.writeInt((int) checksum.getValue());
        Files.write(file, content.toByteArray());
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** Unpacks an archive whose checksum has been verified. */
    static void extract(Path file, Path folder) throws IOException {
        byte[] content = Files.readAllBytes(file);
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(content, 0, content.length - Integer.BYTES));
        while (in.available() > 0) {
            Path each = folder.resolve(in.readUTF());
            Files.createDirectories(each.getParent());
            Files.write(each, in.readNBytes(in.readInt()));
        }
    }
}
