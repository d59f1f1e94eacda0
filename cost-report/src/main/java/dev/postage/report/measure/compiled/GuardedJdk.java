package dev.postage.report.measure.compiled;

import dev.postage.agent.instrument.clock.GuardCalls;
import dev.postage.timing.ContactGuard;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The classes of a JDK that {@link ContactGuard} replaces. The program's JVM has no library to rewrite them. */
final class GuardedJdk {
    private GuardedJdk() {}

    /** Writes them as the guard reads them. */
    static void write(Path javaHome, DataOutputStream out) throws IOException {
        try (FileSystem image =
                FileSystems.newFileSystem(URI.create("jrt:/"), Map.of("java.home", javaHome.toString()))) {
            Path base = image.getPath("/modules/java.base");
            List<String> names = GuardCalls.classNames().stream()
                    .filter(name -> Files.exists(base.resolve(name + ".class")))
                    .toList();
            out.writeInt(names.size());
            for (String name : names) {
                byte[] guarded = GuardCalls.insertedInto(Files.readAllBytes(base.resolve(name + ".class")));
                out.writeUTF(name.replace('/', '.'));
                out.writeInt(guarded.length);
                out.write(guarded);
            }
        }
    }
}
