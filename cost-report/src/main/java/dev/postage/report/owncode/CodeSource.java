package dev.postage.report.owncode;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * The classes of one folder or jar.
 *
 * @param path the folder or file; of a nested jar, the file that contains it
 * @param classes binary names; nested classes may be missing, because they go with their top-level class
 * @param artifacts the Maven artifacts that it says it contains
 */
record CodeSource(Path path, Kind kind, Set<String> classes, List<Artifact> artifacts) {
    /** What the place of the classes says about them. */
    enum Kind {
        /** A class folder, or a part of a fat jar that is marked as the application. */
        APPLICATION,
        /** A jar file, which may be a module of the project, a library, or both shaded into one. */
        JAR,
        /** A jar within a fat jar, or the fat jar's launcher. */
        NESTED
    }

    /** The coordinates in a jar's {@code pom.properties}. */
    record Artifact(String group, String name, String version) {
        /** Whether both look like modules of one project. A group alone is often shared by many. */
        boolean isReleasedWith(Artifact other) {
            return group.equals(other.group) && version.equals(other.version);
        }
    }
}
