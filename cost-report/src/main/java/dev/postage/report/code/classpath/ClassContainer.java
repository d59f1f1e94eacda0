package dev.postage.report.code.classpath;

import dev.postage.report.code.classes.ClassFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** A place that a class loader reads class files from. */
sealed interface ClassContainer {
    /** The binary names of all its classes. */
    Stream<String> classNames();

    /**
     * Reads those of the class files that it has.
     *
     * @param files paths with slashes and extension, which are also the keys of the result
     * @param javaRelease selects the classes of a multi-release jar
     */
    Map<String, byte[]> read(Set<String> files, int javaRelease) throws IOException;

    /** The latest time at which one of its class files can have been compiled. */
    Instant written(String name) throws IOException;

    /** The Java release whose version of a class file it would load; 0 unless that is specific to a release. */
    default int releaseOf(String name, int javaRelease) {
        return 0;
    }

    /** A folder of packages. */
    record Folder(Path root) implements ClassContainer {
        @Override
        public Stream<String> classNames() {
            return Folders.classes(root).stream();
        }

        @Override
        public Map<String, byte[]> read(Set<String> files, int javaRelease) throws IOException {
            Map<String, byte[]> found = new HashMap<>();
            for (String name : files) {
                if (has(name)) {
                    found.put(name, Files.readAllBytes(root.resolve(name)));
                }
            }
            return found;
        }

        @Override
        public Instant written(String name) throws IOException {
            return Files.getLastModifiedTime(root.resolve(name)).toInstant();
        }

        private boolean has(String name) {
            try {
                return Files.isRegularFile(root.resolve(name));
            } catch (InvalidPathException _) {
                return false;
            }
        }
    }

    /**
     * A jar, or a folder or another jar within it.
     *
     * @param nested the entry of the file that is the inner jar, if any
     * @param folder empty, or ends with a slash
     * @param entries of the jar that has the classes
     */
    record Archive(Path file, Optional<String> nested, String folder, Set<String> entries) implements ClassContainer {
        private static final String VERSIONS = "META-INF/versions/";
        private static final int FIRST_VERSION = 9;
        private static final long ZIP_RESOLUTION_MILLIS = 2_000;

        @Override
        public Stream<String> classNames() {
            return entries.stream()
                    .filter(entry -> entry.startsWith(folder) && entry.endsWith(ClassFile.SUFFIX))
                    .map(entry -> entry.substring(folder.length(), entry.length() - ClassFile.SUFFIX.length()))
                    // a hyphen marks META-INF, BOOT-INF, module-info and package-info
                    .filter(name -> name.indexOf('-') < 0)
                    .map(name -> name.replace('/', '.'));
        }

        @Override
        public Map<String, byte[]> read(Set<String> files, int javaRelease) throws IOException {
            Map<String, String> byEntry = new HashMap<>();
            files.stream()
                    .filter(name -> entries.contains(folder.concat(name)))
                    .forEach(name -> byEntry.put(newest(name, javaRelease), name));
            Map<String, byte[]> found = new HashMap<>();
            if (!byEntry.isEmpty()) {
                try (ZipFile zip = new ZipFile(file.toFile())) {
                    JarContent.Reader outer = JarContent.reader(zip);
                    JarContent.Reader reader = nested.isPresent()
                            ? JarContent.of(outer.read(nested.get())).reader()
                            : outer;
                    reader.readAll(byEntry.keySet()).forEach((entry, bytes) -> found.put(byEntry.get(entry), bytes));
                }
            }
            return found;
        }

        @Override
        public Instant written(String name) throws IOException {
            Instant packed = Files.getLastModifiedTime(file).toInstant();
            try (ZipFile zip = new ZipFile(file.toFile())) {
                ZipEntry entry = zip.getEntry(nested.orElse(folder + name));
                // a reproducible build gives all entries the same made-up time
                if (entry == null || zip.stream().allMatch(other -> other.getTime() == entry.getTime())) {
                    return packed;
                }
                Instant compiled = Instant.ofEpochMilli(entry.getTime() + ZIP_RESOLUTION_MILLIS);
                return compiled.isBefore(packed) ? compiled : packed;
            }
        }

        @Override
        public int releaseOf(String name, int javaRelease) {
            return IntStream.rangeClosed(FIRST_VERSION, javaRelease)
                    .filter(version -> entries.contains(VERSIONS + version + "/" + folder + name))
                    .max()
                    .orElse(0);
        }

        private String newest(String name, int javaRelease) {
            int release = releaseOf(name, javaRelease);
            return (release == 0 ? "" : VERSIONS + release + "/") + folder + name;
        }
    }
}
