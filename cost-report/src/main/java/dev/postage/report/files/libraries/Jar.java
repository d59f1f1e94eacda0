package dev.postage.report.files.libraries;

import dev.postage.report.files.XmlFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * An entry of a class path.
 *
 * @param library whose file it is; the group is empty if it is unknown
 * @param version empty if the file is in no repository
 * @param file where it is
 */
public record Jar(Library library, String version, Path file) {
    /** Gradle's cache: {@code files-2.1/GROUP/ARTIFACT/VERSION/CHECKSUM/FILE}. */
    private static final String GRADLE_CACHE = "files-2.1";

    private static final int GRADLE_DEPTH = 6;

    /** Its artifact ID. */
    public String artifact() {
        return library.artifact();
    }

    /** Reads a file that holds a class path. */
    public static List<Jar> listedIn(Path classPath) throws IOException {
        return Stream.of(Files.readString(classPath).strip().split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> of(Path.of(entry)))
                .toList();
    }

    /** Takes the coordinates from the file's place in a Maven repository or in Gradle's cache. */
    public static Jar of(Path file) {
        if (name(file, GRADLE_DEPTH).equals(GRADLE_CACHE)) {
            return of(name(file, 5), name(file, 4), name(file, 3), file);
        }
        String artifact = name(file, 3);
        String version = name(file, 2);
        if (!name(file, 1).startsWith(artifact + "-")) {
            return new Jar(new Library("", name(file, 1), ""), "", file);
        }
        return of(group(file.resolveSibling(artifact + "-" + version + ".pom")), artifact, version, file);
    }

    private static Jar of(String group, String artifact, String version, Path file) {
        String stem = name(file, 1).replaceFirst("\\.[^.]*$", "");
        String prefix = artifact + "-" + version + "-";
        String classifier = stem.startsWith(prefix) ? stem.substring(prefix.length()) : "";
        return new Jar(new Library(group, artifact, classifier), version, file);
    }

    /** Reads the group ID from a POM. The folders do not show where the repository ends and the group begins. */
    private static String group(Path pom) {
        return XmlFile.root(pom)
                .flatMap(project -> XmlFile.text(project, "groupId")
                        .filter(group -> !group.contains("${"))
                        .or(() -> XmlFile.child(project, "parent").flatMap(parent -> XmlFile.text(parent, "groupId"))))
                .orElse("");
    }

    private static String name(Path file, int fromEnd) {
        int index = file.getNameCount() - fromEnd;
        return index < 0 ? "" : file.getName(index).toString();
    }

    /** Whether the file is a POM, which Maven lists among the jars if something depends on it. */
    public boolean isPom() {
        return file.toString().endsWith(".pom");
    }
}
