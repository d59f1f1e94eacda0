package dev.postage.agent.contact;

import java.io.File;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Distinguishes a program's own files (code, resources and temporary files) from those it shares with others. Not
 * thread-safe.
 */
final class ProgramFiles {
    private static final Set<String> CONSOLE = Set.of("/dev/null", "/dev/stdout", "/dev/stderr", "NUL");

    private final Path dot = Path.of(".");
    private final String jdk = directory("java.home");
    private final String temporaryDirectory = directory("java.io.tmpdir");
    private final String codePath =
            System.getProperty("java.class.path", "") + System.getProperty("jdk.module.path", "");
    private final Set<String> resources = new HashSet<>();

    /** Only the last name of each: it is random, and survives when the program makes the path absolute or canonical. */
    private final Set<String> temporaryNames = new HashSet<>();

    private static String directory(String property) {
        return slashed(new File(System.getProperty(property, "")).getPath()) + '/';
    }

    /**
     * The path of a file with forward slashes, as a string that the program does not hold.
     *
     * @param file a {@code String}, {@code File} or {@code Path}
     * @return empty for anything else, and for a path in another file system, such as a ZIP file or one in memory
     */
    Optional<String> name(Object file) {
        if (file instanceof Path path) {
            if (!path.getFileSystem().equals(dot.getFileSystem())) {
                return Optional.empty();
            }
            // a Path caches its string, so ask a new one
            String child = path.resolve(dot).toString();
            return Optional.of(slashed(child.substring(0, Math.max(0, child.length() - 2))));
        }
        if (file instanceof File plain) {
            return Optional.of(slashed(plain.getPath()));
        }
        return file instanceof String text ? Optional.of(slashed(text)) : Optional.empty();
    }

    private static String slashed(String path) {
        return new String(path.toCharArray()).replace(File.separatorChar, '/');
    }

    /** Notes a name that a class loader was asked for. */
    void addResource(String name) {
        if (!isCode(name)) {
            resources.add(name);
        }
    }

    /** Notes a temporary file. One that is made outside the system's temporary directory may be meant for others. */
    void addTemporary(String path) {
        if (path.startsWith(temporaryDirectory) && path.indexOf('/', temporaryDirectory.length()) < 0) {
            temporaryNames.add(path.substring(temporaryDirectory.length()));
        }
    }

    /** Lists the temporary files and directories that the program has created, including those that it has deleted again. */
    void logTemporary(ContactLog log) {
        for (String name : temporaryNames) {
            log.add("temporary", temporaryDirectory + name);
        }
    }

    /** Whether the program can change the file without anyone else noticing. */
    boolean isPrivate(String path) {
        if (!temporaryNames.isEmpty()) {
            for (int start = 0, end = 0; end >= 0; start = end + 1) {
                end = path.indexOf('/', start);
                if (temporaryNames.contains(path.substring(start, end < 0 ? path.length() : end))) {
                    return true;
                }
            }
        }
        return CONSOLE.contains(path);
    }

    /** Whether the file is code or a resource of the program or the JDK. */
    boolean isPartOfProgram(String path) {
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            if (resources.contains(path.substring(slash + 1))) {
                return true;
            }
        }
        return isCode(path) || path.startsWith(jdk);
    }

    /** Whether the file is a jar that the JVM was not started with, such as a plug-in that the program watches. */
    boolean isForeignJar(String path) {
        return path.endsWith(".jar")
                && !path.startsWith(jdk)
                && !codePath.contains(path.substring(path.lastIndexOf('/') + 1));
    }

    private static boolean isCode(String path) {
        return path.endsWith(".class") || path.endsWith(".jar");
    }
}
