package dev.postage.report.sample;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.TestedJava;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles small programs in this JVM. */
public final class Sources {
    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();
    private static final long JVM_START_MS =
            ManagementFactory.getRuntimeMXBean().getStartTime();

    /** Opening the jars of a class path takes longer than compiling a small program, so they stay open. */
    private static final StandardJavaFileManager SHARED = newFileManager();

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
        List<Path> files = new ArrayList<>();
        for (Map.Entry<String, String> source : sources.entrySet()) {
            files.add(Files.writeString(texts.resolve(source.getKey() + ".java"), source.getValue()));
        }
        if (canShareFileManager(classPath)) {
            synchronized (SHARED) {
                run(SHARED, arguments, files);
            }
        } else {
            try (StandardJavaFileManager own = newFileManager()) {
                run(own, arguments, files);
            }
        }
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

    /** A file manager lists a folder each time, but remembers what a jar held, and that an entry was missing. */
    private static boolean canShareFileManager(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator, -1))
                .map(entry -> new File(entry).getAbsoluteFile())
                .allMatch(entry -> entry.isDirectory() || (entry.exists() && entry.lastModified() < JVM_START_MS));
    }

    private static void run(StandardJavaFileManager manager, List<String> arguments, List<Path> files) {
        StringWriter errors = new StringWriter();
        boolean compiled = COMPILER.getTask(
                        errors, manager, null, arguments, null, manager.getJavaFileObjectsFromPaths(files))
                .call();
        assertThat(compiled).as(errors::toString).isTrue();
    }

    private static StandardJavaFileManager newFileManager() {
        return COMPILER.getStandardFileManager(null, null, StandardCharsets.UTF_8);
    }
}
