package dev.postage.frameworks.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.postage.frameworks.ServiceRun;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/** The versions of the libraries on which a program runs. The brokers are always this module's. */
enum Versions {
    /** Those of the module {@code messaging-oldest}, which still use {@code javax.jms}. */
    OLDEST,
    /** Those of this module. */
    USUAL,
    /** Those of the module {@code messaging-latest}. */
    LATEST;

    /**
     * Prepares a run. For other versions the program is compiled again, because the libraries are only compatible in
     * source. Skips the test if the property {@code library.versions} is set and does not list these versions.
     */
    ServiceRun run(Class<?> program, Path folder, String... arguments) throws IOException {
        assumeTrue(System.getProperty("library.versions", name()).contains(name()), "other versions were chosen");
        ServiceRun run = new ServiceRun(program, arguments);
        if (this == USUAL) {
            return run;
        }
        Path module = Path.of("..", this == OLDEST ? "messaging-oldest" : "messaging-latest");
        String libraries = Files.readString(module.resolve("target/libraries.txt"));
        List<String> classPath = new ArrayList<>(List.of(libraries.split(File.pathSeparator, -1)));
        classPath.add(compile(program, libraries, folder).toString());
        return run.withLibraries(classPath);
    }

    private Path compile(Class<?> program, String libraries, Path folder) throws IOException {
        String text =
                Files.readString(Path.of("src/test/java", program.getName().replace('.', '/') + ".java"));
        Path source = folder.resolve(program.getSimpleName() + ".java");
        Files.writeString(source, this == OLDEST ? text.replace("jakarta.jms", "javax.jms") : text);
        Path classes = Files.createDirectory(folder.resolve("classes"));
        String classPath = libraries + File.pathSeparator + System.getProperty("java.class.path");
        var errors = new ByteArrayOutputStream();
        // the oldest Spring cannot read newer class files
        String[] arguments = {"--release", "17", "-proc:none", "-cp", classPath, "-d", classes + "", source + ""};
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments);
        assertThat(status)
                .withFailMessage(errors.toString(StandardCharsets.UTF_8))
                .isZero();
        return classes;
    }
}
