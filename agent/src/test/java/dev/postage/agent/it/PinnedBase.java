package dev.postage.agent.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The patched classes of {@code java.base} that measured programs start with. */
final class PinnedBase {
    private PinnedBase() {}

    /** The flag that lets a JVM of this JDK start with them. */
    static String flag(TestJdk jdk) throws IOException {
        Path base = SharedFiles.get(jdk, "java.base", folder -> write(jdk, folder));
        return "--patch-module=java.base=" + base;
    }

    private static void write(TestJdk jdk, Path folder) throws IOException {
        Files.createDirectory(folder);
        ChildJvm.runTool(
                jdk,
                List.of("-cp", ChildRun.AGENT.toString(), "dev.postage.agent.PatchWriter", folder.toString()),
                folder.getParent());
    }
}
