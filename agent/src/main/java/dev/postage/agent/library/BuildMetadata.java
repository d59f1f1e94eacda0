package dev.postage.agent.library;

import java.util.List;

/** The files that compilers and build plugins put among a project's resources, to describe its code or its build. */
public final class BuildMetadata {
    private static final List<String> ENDINGS = List.of(
            ".kotlin_module",
            ".tasty",
            "/jandex.idx",
            "/MANIFEST.MF",
            "/build-info.properties",
            "/git.properties",
            "/git.json");

    private BuildMetadata() {}

    /** Whether the resource with this path on the class path is such a file. */
    public static boolean includes(String name) {
        for (String ending : ENDINGS) {
            if (("/" + name).endsWith(ending)) {
                return true;
            }
        }
        return name.startsWith("META-INF/maven/");
    }
}
