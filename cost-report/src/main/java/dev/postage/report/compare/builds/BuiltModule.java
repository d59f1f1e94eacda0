package dev.postage.report.compare.builds;

import dev.postage.report.launch.JavaHome;
import dev.postage.report.read.BuildFolders;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A Maven module or Gradle project that has been compiled.
 *
 * @param name its path from the user's folder; empty for that folder
 * @param folders reads its classes and test data, while its commit is checked out
 * @param uncompiled the source folders of main code that this run of the build had no need to compile
 * @param jdk the newest that compiles or tests it; empty if Postage can measure on none of them
 * @param selected false if it is outside the user's folder, and only built for the modules inside
 */
public record BuiltModule(
        String name,
        BuildFolders folders,
        List<Path> uncompiled,
        Optional<JavaHome> jdk,
        ModuleClassPaths classPaths,
        boolean selected) {

    /** The module's folder, which is also the working directory of its tests. */
    public Path folder() {
        return folders.module();
    }

    /** Qualifies a name, so that it is unique in the project. */
    public String label(String what) {
        return name.isEmpty() ? what : name + ", " + what;
    }
}
