package dev.postage.junit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where baselines and results go. Builds and IDEs run tests in the directory of their project. */
final class OutputDirectories {
    private static final int LONGEST = 80;

    private OutputDirectories() {}

    /** The folder of the baselines, next to the tests so that it gets committed. */
    static Path baselines() {
        Path project = Path.of("").toAbsolutePath();
        Path tests = project.resolve(Path.of("src", "test"));
        return Files.isDirectory(tests) ? tests.resolve("postage") : project.resolve("postage");
    }

    /** A file name that every file system accepts. Most class names stay as they are. */
    static String fileName(String name) {
        if (name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,99}")) {
            return name;
        }
        String plain = name.replaceAll("[^A-Za-z0-9._-]", "_");
        return "T" + plain.substring(Math.max(0, plain.length() - LONGEST)) + "-"
                + Integer.toHexString(name.hashCode());
    }

    /**
     * Where results go: the folder that {@code postage.results} names, else one in the output of the build that compiled the test.
     * Empty if no build has an output folder here.
     */
    static Optional<Path> results(Class<?> test) {
        String named = System.getProperty("postage.results", "");
        if (!named.isEmpty()) {
            return Optional.of(Path.of(named).toAbsolutePath());
        }
        List<Path> outputs = Stream.of("target", "build")
                .map(name -> Path.of(name).toAbsolutePath())
                .filter(Files::isDirectory)
                .toList();
        Optional<Path> classes = ClassPath.location(test).map(Path::of);
        return outputs.stream()
                .filter(output ->
                        classes.filter(folder -> folder.startsWith(output)).isPresent())
                .findFirst()
                .or(() -> outputs.stream().findFirst())
                .map(output -> output.resolve("postage"));
    }
}
