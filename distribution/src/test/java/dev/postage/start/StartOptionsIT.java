package dev.postage.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Options for every JVM that a shell happens to hold do not keep the start script from starting one. */
class StartOptionsIT {
    @TempDir
    private Path parent;

    @Test
    void startsPostageWithACollectorOfTheUser() throws Exception {
        assertStarts(PostageJar.in(parent, "postage"), "JAVA_TOOL_OPTIONS", "-XX:+UseG1GC");
    }

    /** A JVM refuses its options before it opens the jar, so one that starts faster than Postage will do. */
    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseG1GC", "-Xmx200m -XX:+UseParallelGC", "-Xmx200m"})
    void startsAJvmWithOptionsInAnyVariable(String options) throws Exception {
        writeStandIn(parent.resolve("postage.jar"));
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            assertStarts(new PostageJar(parent), variable, options);
        }
    }

    private static void assertStarts(PostageJar postage, String variable, String options) throws Exception {
        Files.copy(
                Path.of("src/main/release/postage"),
                postage.folder().resolve("postage"),
                StandardCopyOption.REPLACE_EXISTING);
        assertThat(postage.run(0, Map.of(variable, options), List.of("sh", "postage", "--version")))
                .contains("\npostage ");
    }

    private static void writeStandIn(Path jar) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, StandIn.class.getName());
        String entry = StandIn.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream classFile = StandIn.class.getResourceAsStream("/" + entry)) {
            out.putNextEntry(new JarEntry(entry));
            classFile.transferTo(out);
        }
    }

    static final class StandIn {
        private StandIn() {}

        public static void main(String[] arguments) {
            System.out.println("postage stand-in");
        }
    }
}
