package dev.postage.report.launch;

import dev.postage.report.runs.RunFile;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * Finds the agent's jar. It is the jar that the reader of counts files was loaded from, so both have the same version.
 */
public final class AgentJar {
    private AgentJar() {}

    /**
     * The agent's jar.
     *
     * @throws LaunchException if the reader does not come from an agent jar
     */
    public static Path find() throws LaunchException {
        CodeSource source = RunFile.agent();
        try {
            Path place = Path.of(source.getLocation().toURI());
            if (Files.isRegularFile(place) && isAgent(place)) {
                return place.toAbsolutePath();
            }
            throw new LaunchException("the counts reader was loaded from " + place
                    + ", which is not the agent jar. Build the jar with mvn -DskipTests package");
        } catch (URISyntaxException | IOException e) {
            throw new LaunchException(
                    "the agent jar at " + source.getLocation() + " cannot be read: " + e.getMessage());
        }
    }

    /**
     * The agent's jar under a path that {@code -javaagent} accepts.
     *
     * @throws LaunchException like {@link #find} and {@link AgentPath#loadable}
     */
    public static Path loadable() throws LaunchException {
        return AgentPath.loadable(find());
    }

    private static boolean isAgent(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            return manifest != null && manifest.getMainAttributes().getValue("Premain-Class") != null;
        }
    }
}
