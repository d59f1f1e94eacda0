package dev.postage.agent.it;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Files that depend only on the agent's jar and a JDK. The first test JVM that needs one creates it for all others. */
final class SharedFiles {
    private static final Path FOLDER = Path.of("target", "bases").toAbsolutePath();

    private SharedFiles() {}

    /** Writes a file or a folder. */
    interface Creator {
        /** Creates the target, whose parent folder is empty and may be used for other files. */
        void create(Path target) throws IOException;
    }

    /** Returns the complete file or folder of this name, and waits if another JVM is creating it. */
    static synchronized Path get(TestJdk jdk, String name, Creator creator) throws IOException {
        Path folder = Files.createDirectories(FOLDER.resolve(agentStamp()).resolve(jdk.build()));
        Path file = folder.resolve(name);
        try (FileChannel lock = FileChannel.open(folder.resolve(name + ".lock"), CREATE, WRITE)) {
            // closing the channel releases it
            var unused = lock.lock();
            if (!Files.exists(file)) {
                Path draft = Files.createTempDirectory(folder, "draft").resolve(name);
                creator.create(draft);
                Files.move(draft, file, ATOMIC_MOVE);
            }
        }
        return file;
    }

    /** The agent tells its builds apart in the same way. */
    private static String agentStamp() throws IOException {
        return Files.size(ChildRun.AGENT) + "-"
                + Files.getLastModifiedTime(ChildRun.AGENT).toMillis();
    }
}
