package dev.postage.report.compare.tools;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A script such as {@code mvnw} or {@code gradlew}, with which a project chooses the version of its build tool.
 *
 * @param script absolute path
 */
public record BuildWrapper(Path script) {
    public static final boolean WINDOWS =
            System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows");

    /** The nearest script of this name in the folder or above it, up to the root of its Git repository. */
    public static Optional<BuildWrapper> find(Path folder, String name) {
        Path start = folder.toAbsolutePath();
        Path root = upwards(start)
                .filter(each -> Files.exists(each.resolve(".git")))
                .findFirst()
                .orElse(start);
        return upwards(start)
                .takeWhile(each -> each.startsWith(root))
                .map(each -> each.resolve(name))
                .filter(Files::isRegularFile)
                .findFirst()
                .map(BuildWrapper::new);
    }

    private static Stream<Path> upwards(Path folder) {
        return Stream.iterate(folder, each -> each != null, Path::getParent);
    }

    /** How to start it. A script that was committed from Windows lacks the executable bit. */
    public List<String> command() {
        return WINDOWS || Files.isExecutable(script) ? List.of(script.toString()) : List.of("sh", script.toString());
    }
}
