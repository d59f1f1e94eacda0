package dev.postage.report.code.classpath;

import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.code.classpath.CodeSource.Artifact;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * The content of a jar, which is a file or nested in another.
 *
 * @param entries the names of its files and folders
 */
record JarContent(Set<String> entries, Reader reader) {
    private static final String MAVEN = "META-INF/maven/";

    private static final int END_SIGNATURE = 0x06054b50;
    private static final int END_BYTES = 22;
    private static final int END_DIRECTORY_SIZE = 12;
    private static final int HEADER_SIGNATURE = 0x02014b50;
    private static final int HEADER_BYTES = 46;

    /** The offset of a header's three lengths: of the name, the extra field and the comment. */
    private static final int HEADER_LENGTHS = 28;

    /** Reads entries. */
    interface Reader {
        /** The content of those that exist, by name. */
        Map<String, byte[]> readAll(Set<String> entries) throws IOException;

        default byte[] read(String entry) throws IOException {
            return readAll(Set.of(entry)).getOrDefault(entry, new byte[0]);
        }
    }

    /** A jar that can be read for as long as the file is open. */
    static JarContent of(ZipFile zip) {
        return new JarContent(
                new LinkedHashSet<>(zip.stream().map(ZipEntry::getName).toList()), reader(zip));
    }

    /** A nested jar. */
    static JarContent of(byte[] zip) {
        return new JarContent(centralDirectory(zip), entries -> inflate(zip, entries));
    }

    static Reader reader(ZipFile zip) {
        return entries -> {
            Map<String, byte[]> found = new HashMap<>();
            for (String name : entries) {
                ZipEntry entry = zip.getEntry(name);
                if (entry != null) {
                    found.put(name, zip.getInputStream(entry).readAllBytes());
                }
            }
            return found;
        };
    }

    /** The main attributes; none if the jar has no manifest or cannot be read. */
    static Attributes manifestOf(Path file) {
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            return Optional.ofNullable(jar.getManifest())
                    .orElseGet(Manifest::new)
                    .getMainAttributes();
        } catch (IOException _) {
            return new Attributes();
        }
    }

    /** Whether it has a folder of classes or libraries below this one, which ends with a slash. */
    boolean hasFolder(String root) {
        String classes = root + "classes/";
        String libraries = root + "lib/";
        return entries.stream()
                .anyMatch(entry -> (entry.startsWith(classes) && entry.endsWith(ClassFile.SUFFIX))
                        || (entry.startsWith(libraries) && entry.endsWith(".jar")));
    }

    /** All Maven artifacts in it. */
    List<Artifact> artifacts() throws IOException {
        return artifactsOf(_ -> true);
    }

    /** Only the artifacts that share a group with one of these, because reading from a nested jar is slow. */
    List<Artifact> artifacts(List<Artifact> related) throws IOException {
        return artifactsOf(group -> related.stream().map(Artifact::group).anyMatch(group::equals));
    }

    private List<Artifact> artifactsOf(Predicate<String> groups) throws IOException {
        List<Artifact> artifacts = new ArrayList<>();
        for (String entry : entries) {
            if (entry.startsWith(MAVEN) && entry.endsWith("/pom.properties")) {
                String[] names = entry.substring(MAVEN.length()).split("/", -1);
                if (names.length == 3 && groups.test(names[0])) {
                    artifacts.add(new Artifact(names[0], names[1], version(reader.read(entry))));
                }
            }
        }
        return artifacts;
    }

    private static String version(byte[] pomProperties) throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new ByteArrayInputStream(pomProperties));
        } catch (IllegalArgumentException _) {
            return "";
        }
        return properties.getProperty("version", "");
    }

    /** {@link ZipInputStream} would inflate every class to find the next name, which takes seconds for a large application. */
    private static Set<String> centralDirectory(byte[] zip) {
        ByteBuffer bytes = ByteBuffer.wrap(zip).order(ByteOrder.LITTLE_ENDIAN);
        int end = zip.length - END_BYTES;
        while (end >= 0 && bytes.getInt(end) != END_SIGNATURE) {
            end--;
        }
        Set<String> names = new LinkedHashSet<>();
        int at = end < 0 ? -1 : end - bytes.getInt(end + END_DIRECTORY_SIZE);
        while (at >= 0 && at <= end - HEADER_BYTES && bytes.getInt(at) == HEADER_SIGNATURE) {
            int name = Math.min(bytes.getChar(at + HEADER_LENGTHS), end - at - HEADER_BYTES);
            names.add(new String(zip, at + HEADER_BYTES, name, StandardCharsets.UTF_8));
            at += HEADER_BYTES + name + bytes.getChar(at + HEADER_LENGTHS + 2) + bytes.getChar(at + HEADER_LENGTHS + 4);
        }
        return names;
    }

    private static Map<String, byte[]> inflate(byte[] zip, Set<String> names) throws IOException {
        Map<String, byte[]> found = new HashMap<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip), StandardCharsets.ISO_8859_1)) {
            for (ZipEntry entry = in.getNextEntry();
                    entry != null && found.size() < names.size();
                    entry = in.getNextEntry()) {
                if (names.contains(entry.getName())) {
                    found.put(entry.getName(), in.readAllBytes());
                }
            }
        }
        return found;
    }
}
