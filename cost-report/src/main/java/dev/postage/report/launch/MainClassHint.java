package dev.postage.report.launch;

import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.ClassPath;
import java.util.List;
import java.util.Optional;

/** Suggests a correction when the JVM could not find the main class. */
final class MainClassHint {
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
            return Optional.of(". Leave out 'java' and give only its arguments");
        }
        ClassFiles classes = new ClassFiles(classPath.locations());
        List<String> near = classes.find(main).isPresent() ? List.of() : SimilarNames.to(main, classes.names());
        if (!near.isEmpty()) {
            return Optional.of(". Use the fully qualified class name: '" + near.getFirst() + "'");
        }
        return classPath
                .firstMissing()
                .map(entry -> ". The class path entry '" + entry + "' does not exist: build it, or correct the path");
    }
}
