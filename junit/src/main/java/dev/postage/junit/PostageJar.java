package dev.postage.junit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;

/** Extracts the {@code postage.jar} that this library embeds into a cache, where later builds find it. */
final class PostageJar {
    private static final String RESOURCE = "/META-INF/postage/postage.jar";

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
            Path file = folder.resolve("postage-" + digest(content) + ".jar");
            if (!Files.isRegularFile(file) || !digest(Files.readAllBytes(file)).equals(digest(content))) {
                Files.createDirectories(folder);
                Path part = Files.createTempFile(folder, "postage", ".part");
                Files.write(part, content);
                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            }
            return file;
        }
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
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content), 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
