package dev.postage.junit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The classes that the project's source files declare. The sources are scanned on first use. Not thread-safe. */
final class SourceClasses {
    private static final Pattern SOURCE = Pattern.compile(".*\\.(java|kt|groovy|scala)");
    private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([^\\s;]+)");
    private static final Pattern TYPE =
            Pattern.compile("\\b(?:class|record|object)\\s+(?=`([^`]+)`|(\\p{javaJavaIdentifierPart}+))");

    private final Set<String> declared = new HashSet<>();
    private boolean scanned;

    /**
     * Whether some file may declare the top-level class.
     *
     * @throws IOException if a source file cannot be read
     */
    boolean declare(String className) throws IOException {
        if (!scanned) {
            scanned = true;
            scan(Path.of("").toAbsolutePath());
        }
        return declared.contains(className);
    }

    private void scan(Path project) throws IOException {
        Files.walkFileTree(project, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String name = String.valueOf(folder.getFileName());
                boolean skipped = !folder.equals(project) && (name.startsWith(".") || name.equals("node_modules"));
                return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (SOURCE.matcher(file.getFileName().toString()).matches() && Files.isRegularFile(file)) {
                    add(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                // the build creates and deletes files while its tests run
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private void add(String source) {
        Matcher declaration = PACKAGE.matcher(source);
        String prefix = declaration.find() ? declaration.group(1).replace("`", "") + "." : "";
        TYPE.matcher(source)
                .results()
                .forEach(type -> declared.add(prefix + (type.group(1) == null ? type.group(2) : type.group(1))));
    }
}
