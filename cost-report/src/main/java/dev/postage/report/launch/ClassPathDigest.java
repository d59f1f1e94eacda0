package dev.postage.report.launch;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.Adler32;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/** Tells whether two runs had the same classes: a digest of what the class path holds, wherever it lies. Threads: any. */
public final class ClassPathDigest {
    /** Digests by checksums of the same content, which take a tenth of the time. Dates of files would miss a quick change. */
    private final Map<List<Long>, String> known = new HashMap<>();

    ClassPathDigest() {}

    /**
     * The digest in hexadecimal digits. Entries that do not exist count as empty, as they do for a JVM.
     *
     * @throws IOException when an entry cannot be read
     */
    public static String of(Program program) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            write(program, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** The same, and sooner where this has seen the content before. */
    synchronized String remembered(Program program) throws IOException {
        CRC32 crc = new CRC32();
        Adler32 adler = new Adler32();
        write(program, new CheckedOutputStream(new CheckedOutputStream(OutputStream.nullOutputStream(), crc), adler));
        List<Long> sums = List.of(crc.getValue(), adler.getValue());
        if (!known.containsKey(sums)) {
            known.put(sums, of(program));
        }
        return known.get(sums);
    }

    private static void write(Program program, OutputStream content) throws IOException {
        for (String entry : new JavaArguments(program.words()).classPath()) {
            write(program.directory(), entry, content);
        }
    }

    private static void write(Path directory, String entry, OutputStream content) throws IOException {
        try {
            ClassPathEntry place = ClassPathEntry.of(directory, entry);
            for (Path file : place.files()) {
                String name = place.path().relativize(file).toString().replace(File.separatorChar, '/');
                content.write(name.getBytes(StandardCharsets.UTF_8));
                Files.copy(file, content);
            }
        } catch (InvalidPathException e) {
            throw new IOException("the class path entry '" + entry + "' is no file name", e);
        }
    }
}
