package dev.postage.report.compare.builds;

import dev.postage.report.files.libraries.Jar;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.measure.suite.BuildFolders;
import dev.postage.report.measure.suite.BuildLayout;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A Maven module or Gradle project that has been compiled.
 *
 * @param name its path from the user's folder; empty for that folder
 * @param folder where it is, and where its tests run
 * @param output where the build writes, such as {@code target}
 * @param layout its class folders and test resources
 * @param uncompiled the source folders of main code that this run of the build had no need to compile
 * @param jdk the newest that compiles or tests it; empty if Postage can measure on none of them
 * @param testClasses folders of compiled tests
 * @param classPath the folders and jars that its tests run with
 * @param benchmarkClassPath the class path of its JMH benchmarks, if it has any
 * @param declared artifact IDs that its build file names
 * @param selected false if it is outside the user's folder, and only built for the modules inside
 */
public record BuiltModule(
        String name,
        Path folder,
        Path output,
        BuildLayout layout,
        List<Path> uncompiled,
        Optional<JavaHome> jdk,
        List<Path> testClasses,
        List<Jar> classPath,
        List<Path> benchmarkClassPath,
        Set<String> declared,
        boolean selected) {

    public BuiltModule {
        testClasses = List.copyOf(testClasses);
        classPath = List.copyOf(classPath);
        benchmarkClassPath = List.copyOf(benchmarkClassPath);
        declared = Set.copyOf(declared);
    }

    /** Reads its classes and test data, while its commit is checked out. */
    public BuildFolders folders() {
        return new BuildFolders(folder, output, layout);
    }

    /** Qualifies a name, so that it is unique in the project. */
    public String label(String what) {
        return name.isEmpty() ? what : name + ", " + what;
    }
}
