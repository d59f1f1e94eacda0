package dev.postage.gradle;

import dev.postage.plugin.BuildLog;
import dev.postage.plugin.PostageCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.UUID;
import org.gradle.api.file.Directory;
import org.gradle.api.logging.Logger;

/** The {@code postage.jar} inside the plugin's own jar. */
final class EmbeddedCommand {
    private EmbeddedCommand() {}

    /**
     * The command, unpacked into {@code cache} unless an intact copy is there. Several builds may do this at once.
     *
     * @throws UncheckedIOException if it cannot be unpacked
     */
    static PostageCommand in(Directory cache, Path workingDirectory, Logger logger) {
        BuildLog log = new BuildLog(logger::quiet, logger::lifecycle, logger::warn);
        return new PostageCommand(jar(cache.getAsFile().toPath()), workingDirectory, log);
    }

    /** The jar itself, which is also the agent; unpacked in the same way. */
    static Path jar(Path cache) {
        try {
            return unpack(cache);
        } catch (IOException e) {
            throw new UncheckedIOException("Could not unpack postage.jar into " + cache, e);
        }
    }

    private static Path unpack(Path folder) throws IOException {
        try (InputStream in = EmbeddedCommand.class.getResourceAsStream("postage.jar")) {
            byte[] content = in.readAllBytes();
            Path jar = folder.resolve("postage-" + UUID.nameUUIDFromBytes(content) + ".jar");
            if (!Files.isRegularFile(jar) || !Arrays.equals(Files.readAllBytes(jar), content)) {
                Path part = Files.createTempFile(Files.createDirectories(folder), "postage", ".part");
                Files.move(Files.write(part, content), jar, StandardCopyOption.ATOMIC_MOVE);
            }
            return jar;
        }
    }
}
