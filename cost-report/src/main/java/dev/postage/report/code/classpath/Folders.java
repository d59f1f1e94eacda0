package dev.postage.report.code.classpath;

import dev.postage.report.code.classes.ClassFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Lists what folders contain. A folder that is missing or unreadable is empty. */
final class Folders {
    /** A class path entry may be a whole home directory, or have a link to itself. */
    private static final int MAX_FOLDERS = 10_000;

    private Folders() {}

    /** The files and folders directly in a folder, sorted. */
    public static List<Path> children(Path folder) {
        try (Stream<Path> children = Files.list(folder)) {
            return children.sorted().toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    /** The jars directly in a folder, sorted. */
    static List<Path> jars(Path folder) {
        return children(folder).stream()
                .filter(file -> name(file).toLowerCase(Locale.ROOT).endsWith(".jar"))
                .toList();
    }

    /** The binary names of the classes that a JVM can load from a folder. */
    static Set<String> classes(Path root) {
        Set<String> classes = new HashSet<>();
        Deque<Path> folders = new ArrayDeque<>(List.of(root));
        for (int visited = 0; visited < MAX_FOLDERS && !folders.isEmpty(); visited++) {
            List<Path> children = children(folders.remove());
            children.stream()
                    .filter(child -> name(child).chars().allMatch(Character::isJavaIdentifierPart))
                    .filter(Files::isDirectory)
                    .forEach(folders::add);
            List<Path> files = children.stream()
                    .filter(child -> name(child).endsWith(ClassFile.SUFFIX)
                            && !name(child).contains("-"))
                    .toList();
            // with '-cp .', the classes in ./target/classes are not on the class path
            if (files.stream().limit(1).anyMatch(file -> declares(file, className(root, file)))) {
                files.forEach(file -> classes.add(className(root, file)));
            }
        }
        return classes;
    }

    /** The last name of a path. */
    public static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private static String className(Path root, Path file) {
        String path = root.relativize(file).toString();
        return path.substring(0, path.length() - ClassFile.SUFFIX.length())
                .replace(file.getFileSystem().getSeparator(), ".");
    }

    /**
     * Whether a class file declares a class of this name. A class file has its name in the constant pool, after the
     * name's length. This holds for all versions of the format.
     */
    private static boolean declares(Path file, String className) {
        byte[] name = className.replace('.', '/').getBytes(StandardCharsets.UTF_8);
        String constant = "" + (char) (name.length >> 8) + (char) (name.length & 0xff)
                + new String(name, StandardCharsets.ISO_8859_1);
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(constant);
        } catch (IOException _) {
            return false;
        }
    }
}
