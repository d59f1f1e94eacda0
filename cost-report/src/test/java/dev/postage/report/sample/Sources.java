package dev.postage.report.sample;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.TestedJava;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Compiles small programs in this JVM. */
public final class Sources {
    private Sources() {}

    /**
     * Compiles into a folder, which is created, and returns it.
     *
     * @param sources the text of each file, by its name without {@code .java}
     */
    public static Path compile(Path folder, String classPath, Map<String, String> sources, String... options)
            throws IOException {
        Path texts = Files.createTempDirectory(Files.createDirectories(folder).getParent(), "src");
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString(), "-cp", classPath));
        arguments.addAll(List.of(options));
        if (!arguments.contains("--release")) {
            arguments.addAll(TestedJava.compilerOptions());
        }
        for (Map.Entry<String, String> source : sources.entrySet()) {
            arguments.add(Files.writeString(texts.resolve(source.getKey() + ".java"), source.getValue())
                    .toString());
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments.toArray(String[]::new));
        assertThat(exitCode).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        return folder;
    }

    /** The class files of one source file, sorted by name. */
    public static List<byte[]> classFiles(Path scratch, String name, String source, String... options)
            throws IOException {
        Path folder = Files.createTempDirectory(scratch, "classes");
        compile(folder, folder.toString(), Map.of(name, source), options);
        List<byte[]> classes = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                classes.add(Files.readAllBytes(file));
            }
        }
        return classes;
    }
}
