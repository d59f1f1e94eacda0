package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What measured programs start with, made once by each test JVM. */
final class PinnedBase {
    private static final Path FOLDER = Path.of(
                    "target", "bases", Long.toString(ProcessHandle.current().pid()))
            .toAbsolutePath();

    private PinnedBase() {}

    /** The flag that lets a JVM of this JDK start with it. */
    static synchronized String flag(TestJdk jdk) throws IOException {
        Path base = FOLDER.resolve(Integer.toString(jdk.feature()));
        if (!Files.isDirectory(base)) {
            Files.createDirectories(base);
            run(jdk, List.of("-cp", ChildRun.AGENT.toString(), "dev.postage.agent.PatchWriter", base.toString()));
        }
        return "--patch-module=java.base=" + base;
    }

    /** The file with classes of the JDK that are instrumented already. */
    static Path woven(TestJdk jdk) throws IOException {
        return woven(jdk, false, false);
    }

    /**
     * The same for runs whose options change how the JDK's classes are instrumented.
     *
     * @param byPath whether they count by call path
     * @param timed whether they have {@code clock=work}
     */
    static synchronized Path woven(TestJdk jdk, boolean byPath, boolean timed) throws IOException {
        String base = flag(jdk);
        String options = (byPath ? ",tree=on" : "") + (timed ? ",clock=work" : "");
        Path woven = FOLDER.resolve(jdk.feature() + (byPath ? "-paths" : "") + (timed ? "-timed" : "") + ".woven");
        if (!Files.exists(woven)) {
            run(
                    jdk,
                    List.of(
                            "-Xshare:off",
                            // the VM shows an agent no frames of classes it did not verify
                            "-Xverify:all",
                            base,
                            "-javaagent:" + ChildRun.AGENT + "=out=" + FOLDER.resolve(jdk.feature() + ".counts")
                                    + options + ",pin=on,unit=instructions,woven=" + woven,
                            "-cp",
                            ChildRun.AGENT.toString(),
                            "dev.postage.agent.JdkClassPreloader"));
        }
        return woven;
    }

    private static void run(TestJdk jdk, List<String> arguments) throws IOException {
        // C2 would double the processor time of so short a run
        List<String> command = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(arguments);
        ChildJvm.Ended ended = ChildJvm.run(jdk, command, FOLDER);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
    }
}
