package dev.postage.report.hints;

import dev.postage.report.classpath.ClassFiles;
import dev.postage.report.classpath.ClassPath;
import java.util.List;
import java.util.Optional;

/** Suggests a correction when the JVM could not find the main class. */
public final class MainClassHint {
    private static final String NOT_FOUND = "Error: Could not find or load main class ";

    private MainClassHint() {}

    /** A clause that says what to type instead; empty if the failure has another cause or no correction is known. */
    public static Optional<String> of(ClassPath classPath, List<String> lastLines) {
        return lastLines.stream()
                .filter(line -> line.startsWith(NOT_FOUND))
                .findFirst()
                .flatMap(line ->
                        remedy(classPath, line.substring(NOT_FOUND.length()).strip()));
    }

    private static Optional<String> remedy(ClassPath classPath, String main) {
        if (main.equals("java") || main.endsWith(".bin.java")) {
            return Optional.of("; leave 'java' out, and type only what follows it");
        }
        ClassFiles classes = new ClassFiles(classPath);
        List<String> near = classes.find(main).isPresent() ? List.of() : SimilarNames.to(main, classes.names());
        if (!near.isEmpty()) {
            return Optional.of("; write its full name, with the package: '" + near.get(0) + "'");
        }
        return classPath
                .firstMissing()
                .map(entry -> "; '" + entry + "' of the class path does not exist: build it, or correct its name");
    }
}
