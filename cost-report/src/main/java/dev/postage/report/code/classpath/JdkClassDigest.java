package dev.postage.report.code.classpath;

import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.files.Sha256;
import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeSet;

/** Digests some of a JDK's class files. If two JDKs have the same ones, neither makes those classes cost more. */
public final class JdkClassDigest {
    private static final int BYTES = 4;

    private JdkClassDigest() {}

    /**
     * The digest in hexadecimal.
     *
     * @param classNames any that the JDK does not have are left out
     * @throws IOException if the JDK's modules cannot be read
     */
    public static String of(Path javaHome, Collection<String> classNames) throws IOException {
        MessageDigest digest = Sha256.create();
        try (FileSystem jdk =
                FileSystems.newFileSystem(URI.create("jrt:/"), Map.of("java.home", javaHome.toString()))) {
            for (String name : new TreeSet<>(classNames)) {
                int dot = name.lastIndexOf('.');
                if (dot > 0) {
                    add(jdk.getPath("/packages", name.substring(0, dot)), name, digest);
                }
            }
        }
        return HexFormat.of().formatHex(digest.digest(), 0, BYTES);
    }

    /** @param modules the folder with a link to each module that has the class's package */
    private static void add(Path modules, String className, MessageDigest digest) throws IOException {
        if (!Files.isDirectory(modules)) {
            return;
        }
        try (DirectoryStream<Path> links = Files.newDirectoryStream(modules)) {
            for (Path link : links) {
                Path file = link.toRealPath().resolve(ClassFile.pathOf(className));
                if (Files.isRegularFile(file)) {
                    digest.update(Files.readAllBytes(file));
                }
            }
        }
    }
}
