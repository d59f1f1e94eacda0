package dev.postage.junit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Extracts the {@code postage.jar} that this library embeds into a cache, where later builds find it. */
final class PostageJar {
    private static final String RESOURCE = "/META-INF/postage/postage.jar";
    private static final int DIGEST_BYTES = 8;

    private PostageJar() {}

    /**
     * The file, written if it is not there or damaged.
     *
     * @throws IOException when it cannot be written
     */
    static Path file(Map<String, String> environment) throws IOException {
        try (InputStream in = PostageJar.class.getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new IOException(RESOURCE + " is missing from the class path. Use postage-junit.jar"
                        + " as it was published, without repackaging it");
            }
            byte[] content = in.readAllBytes();
            Path folder = folder(environment);
            Path file = folder.resolve(name(content));
            if (!Files.isRegularFile(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
                Files.createDirectories(folder);
                deleteUnused(folder);
                Path part = Files.createTempFile(folder, "postage", ".part");
                Files.write(part, content);
                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            }
            file.toFile().setLastModified(System.currentTimeMillis());
            return file;
        }
    }

    /** Deletes the jars that no build has used for a week. The digest in a name proves who wrote it. */
    private static void deleteUnused(Path folder) throws IOException {
        long weekAgoMs = System.currentTimeMillis() - TimeUnit.DAYS.toMillis(7);
        try (DirectoryStream<Path> jars =
                Files.newDirectoryStream(folder, "postage-" + "?".repeat(2 * DIGEST_BYTES) + ".jar")) {
            for (Path jar : jars) {
                if (jar.toFile().lastModified() < weekAgoMs && isNamedAfterContent(jar)) {
                    jar.toFile().delete();
                }
            }
        }
    }

    private static boolean isNamedAfterContent(Path jar) {
        try {
            return Files.isRegularFile(jar) && jar.endsWith(name(Files.readAllBytes(jar)));
        } catch (IOException e) {
            // it is another user's, or another build has just deleted it
            return false;
        }
    }

    private static String name(byte[] content) {
        return "postage-" + digest(content) + ".jar";
    }

    /** Postage's cache folder; below the temporary folder if the user has no home. */
    private static Path folder(Map<String, String> environment) {
        String named = environment.getOrDefault("POSTAGE_CACHE", "");
        if (!named.isEmpty() && !named.equals("off")) {
            return Path.of(named);
        }
        String home = System.getProperty("user.home", "");
        return Stream.of("XDG_CACHE_HOME", "LOCALAPPDATA")
                .map(name -> environment.getOrDefault(name, ""))
                .filter(place -> !place.isEmpty() && Path.of(place).isAbsolute())
                .findFirst()
                .map(Path::of)
                .orElse(home.isEmpty() ? Path.of(System.getProperty("java.io.tmpdir")) : Path.of(home, ".cache"))
                .resolve("postage");
    }

    private static String digest(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content), 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
