package dev.postage.report.launch;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Optional;

/** The end of a sentence on a program whose main class the JVM did not find. */
final class MainClassHint {
    private static final String NOT_FOUND = "Error: Could not find or load main class ";

    private MainClassHint() {}

    /** What to type instead; empty where it failed for another reason, or nothing better is known. */
    static Optional<String> of(Program program, List<String> lastLines) {
        return lastLines.stream()
                .filter(line -> line.startsWith(NOT_FOUND))
                .findFirst()
                .flatMap(line ->
                        remedy(program, line.substring(NOT_FOUND.length()).strip()));
    }

    private static Optional<String> remedy(Program program, String main) {
        if (main.equals("java") || main.endsWith(".bin.java")) {
            return Optional.of("; leave 'java' out, and type only what follows it");
        }
        ClassFiles classes = new ClassFiles(program);
        List<String> near = classes.find(main).isPresent() ? List.of() : SimilarNames.to(main, classes.names());
        if (!near.isEmpty()) {
            return Optional.of("; write its full name, with the package: '" + near.get(0) + "'");
        }
        return new JavaArguments(program.words())
                .classPath().stream()
                        .filter(entry -> !exists(program, entry))
                        .findFirst()
                        .map(entry ->
                                "; '" + entry + "' of the class path does not exist: build it, or correct its name");
    }

    private static boolean exists(Program program, String entry) {
        try {
            return Files.exists(ClassPathEntry.of(program.directory(), entry).path());
        } catch (InvalidPathException e) {
            return false;
        }
    }
}
