package dev.postage.report.check;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * The class files and jars of a class path at one moment, and the configuration. Other files in the folders are left
 * out, because a program may write them. Immutable.
 */
final class ClassSnapshot {
    static final ClassSnapshot EMPTY = new ClassSnapshot(Map.of());

    /** Precedes the name of a jar, another file or a whole folder among the changed classes. Any class may differ. */
    static final String ANY_CLASS = "*";

    private static final String ENDING = ".class";

    private final Map<Path, Entry> files;

    /**
     * @param className the binary name of its top-level class
     * @param stamp its size and time
     * @param content a checksum, so that a class which was compiled again has not changed. For a jar, its stamp
     */
    private record Entry(Path location, String className, String stamp, String content) {}

    private ClassSnapshot(Map<Path, Entry> files) {
        this.files = files;
    }

    /** The files as they are now. Only those whose size or time differs from this snapshot's are read. */
    ClassSnapshot next(List<Path> locations) throws IOException {
        Map<Path, Entry> found = new HashMap<>();
        for (Path location : locations) {
            Files.walkFileTree(
                    location, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                            // no package has a dot in its name, but Git's folder does
                            boolean foreign = !folder.equals(location)
                                    && folder.getFileName().toString().contains(".");
                            return foreign ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                            if (file.equals(location) || file.toString().endsWith(ENDING)) {
                                found.put(
                                        file,
                                        entry(location, file, attributes.size() + " " + attributes.lastModifiedTime()));
                            }
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException e) {
                            // a build has just deleted it
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult postVisitDirectory(Path folder, IOException e) {
                            return FileVisitResult.CONTINUE;
                        }
                    });
        }
        return new ClassSnapshot(found);
    }

    private Entry entry(Path location, Path file, String stamp) {
        Entry known = files.get(file);
        if (known != null && known.stamp.equals(stamp)) {
            return known;
        }
        if (file.equals(location)) {
            return new Entry(location, nameOf(location), stamp, stamp);
        }
        String path = location.relativize(file).toString().replace(File.separatorChar, '.');
        String className = path.substring(0, path.length() - ENDING.length()).split("\\$", 2)[0];
        try {
            CRC32C checksum = new CRC32C();
            checksum.update(Files.readAllBytes(file));
            return new Entry(location, className, stamp, Long.toString(checksum.getValue()));
        } catch (IOException _) {
            // the next snapshot reads it again
            return new Entry(location, className, "", "");
        }
    }

    /** How a whole location appears among the changed classes. */
    static String nameOf(Path location) {
        return ANY_CLASS + location.getFileName();
    }

    /** Whether no file has been written or deleted between the two. */
    boolean isSameAs(ClassSnapshot other) {
        return files.equals(other.files);
    }

    /** Whether a build has emptied a folder or deleted a jar since then, and has yet to write it again. */
    boolean lacksPartOf(ClassSnapshot earlier) {
        return !locations().containsAll(earlier.locations());
    }

    private Set<Path> locations() {
        return files.values().stream().map(Entry::location).collect(Collectors.toSet());
    }

    /**
     * The top-level classes that are new or have other content, and the locations that are gone. A compiler deletes
     * single classes first, so that is not a change.
     */
    Set<String> changedSince(ClassSnapshot earlier) {
        Set<String> classes = new TreeSet<>();
        files.forEach((file, entry) -> {
            Entry before = earlier.files.get(file);
            if (before == null || !before.content.equals(entry.content)) {
                classes.add(entry.className);
            }
        });
        Set<Path> gone = new HashSet<>(earlier.locations());
        gone.removeAll(locations());
        gone.forEach(location -> classes.add(nameOf(location)));
        return classes;
    }
}
