package dev.postage.report.code.classpath;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.MethodKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/** A call that cannot be counted is found, however its class reaches the JVM. */
final class UncountedCallsTest {
    private static final String FILE = "lib/Curve$Point.class";
    private static final String MANIFEST = "META-INF/MANIFEST.MF";

    @TempDir
    private static Path folder;

    @BeforeAll
    static void writePrograms() throws IOException {
        byte[] sine = calling("sin");
        byte[] library = jar(Map.of(FILE, sine));
        for (String classes : List.of("", "classes/", "Bob's classes/")) {
            write(classes + FILE, sine);
        }
        for (String jars : List.of("jars", "c++ [1]", "exploded/BOOT-INF/lib", "quarkus-app/lib/main")) {
            write(jars + "/lib.jar", library);
        }
        write("other/" + FILE, calling("cos"));
        write("thin.jar", jar(Map.of(MANIFEST, "Class-Path: thin.jar jars/lib.jar\n".getBytes(UTF_8))));
        write("lenient.jar", jar(Map.of(MANIFEST, "Class-Path: file:c++%20[1]/lib.jar\n".getBytes(UTF_8))));
        write("bin/chain.jar", jar(Map.of(MANIFEST, "Class-Path: ../thin.jar\n".getBytes(UTF_8))));
        Files.createSymbolicLink(folder.resolve("bin/link.jar"), folder.resolve("thin.jar"));
        write("boot.jar", jar(Map.of("BOOT-INF/classes/" + FILE, sine)));
        write("fat.jar", jar(Map.of("BOOT-INF/lib/lib.jar", library)));
        write("fat.war", jar(Map.of("WEB-INF/lib/lib.jar", library)));
        write("empty.jar", jar(Map.of()));
        write("quarkus-app/quarkus-run.jar", jar(Map.of()));
        write("quarkus-app/quarkus/quarkus-application.dat", new byte[0]);
        write(
                "versions.jar",
                jar(Map.of(
                        FILE,
                        calling("cos"),
                        "META-INF/versions/11/" + FILE,
                        sine,
                        "META-INF/versions/21/" + FILE,
                        calling("tan"))));
        write("options", "-cp \"absent:\\\n    Bob's classes\"".getBytes(UTF_8));
        write("everything", "-jar thin.jar".getBytes(UTF_8));
        write("path", "classes".getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "App",
                "-cp classes:other App",
                "-cp other --class-path=classes App",
                "-cp other -Djava.class.path=classes App",
                "-cp jars/* App",
                "-cp other @options App",
                "-cp other @everything 100",
                "-cp @path App",
                "-jar thin.jar",
                "-cp bin/chain.jar App",
                "-jar bin/link.jar",
                "-jar lenient.jar",
                "-jar boot.jar",
                "-jar fat.jar",
                "-jar fat.war",
                "-cp exploded JarLauncher",
                "-Dloader.path=absent,jars -jar empty.jar",
                "-jar quarkus-app/quarkus-run.jar",
                "-jar versions.jar",
                "-p jars -jar empty.jar",
                "--patch-module app=classes -m app",
                "-Xbootclasspath/a:classes -cp other App"
            })
    void followsTheCommandLine(String words) {
        assertThat(uncounted(words, Map.of())).containsExactly("java.lang.Math.sin");
    }

    @Test
    void followsTheEnvironmentUnlessTheCommandLineOverridesIt() {
        assertThat(uncounted("App", Map.of("CLASSPATH", "other"))).containsExactly("java.lang.Math.cos");
        assertThat(uncounted("App", Map.of("JDK_JAVA_OPTIONS", "-cp other"))).containsExactly("java.lang.Math.cos");
        assertThat(uncounted("-cp empty.jar App", Map.of("CLASSPATH", "other"))).isEmpty();
    }

    private static List<String> uncounted(String words, Map<String, String> environment) {
        return UncountedCalls.in(
                Set.of(new MethodKey("lib.Curve$Point", "height", "()V")),
                new ClassFiles(ClassPath.of(List.of(words.split(" ")), environment, folder), 17));
    }

    private static byte[] calling(String function) {
        ClassWriter writer = new ClassWriter(0);
        writer.visit(Opcodes.V17, 0, "lib/Curve$Point", null, "java/lang/Object", null);
        writer.visitMethod(0, "height", "()V", null, null)
                .visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/Math", function, "(D)D", false);
        return writer.toByteArray();
    }

    private static byte[] jar(Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private static void write(String name, byte[] content) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.write(folder.resolve(name), content);
    }
}
