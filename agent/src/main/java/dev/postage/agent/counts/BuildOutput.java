package dev.postage.agent.counts;

/**
 * Distinguishes the jars that a project built from those that it downloaded, by the folder that they are in. The agent
 * and the report must agree on this, so it uses nothing but {@code String} and is safe to call in a measured JVM.
 */
public final class BuildOutput {
    /** The prefix of sbt's output folders in {@code target}, which end with the Scala version. */
    private static final String SBT = "/scala-";

    private BuildOutput() {}

    /**
     * Whether a file is directly in a folder to which Maven, Gradle, sbt or Quarkus write a module's own jar. Folders of
     * copied dependencies, such as {@code target/dependency} and {@code target/lib}, and local repositories are not.
     *
     * @param jar a normalised path, absolute or relative, with either kind of slash; the file need not exist
     */
    public static boolean contains(String jar) {
        String folder = parent("/".concat(jar.replace('\\', '/')));
        String above = parent(folder);
        return folder.endsWith("/target")
                || folder.endsWith("/build/libs")
                || folder.endsWith("/quarkus-app/app")
                || (above.endsWith("/target") && folder.startsWith(SBT, above.length()));
    }

    /** Whether a Gradle source set has one of the usual names for tests. */
    public static boolean isTestSourceSet(String name) {
        return name.startsWith("test")
                || name.contains("Test")
                || name.endsWith("-test")
                || " it itest e2e integration functional acceptance ".contains(" " + name + " ");
    }

    private static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash < 0 ? "" : path.substring(0, slash);
    }
}
