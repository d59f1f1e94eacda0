package dev.postage.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives an agent a path that the JVM can load. {@code -javaagent} and {@code -agentpath} end the path at its first
 * equals sign, which cannot be escaped. The command line has a class like this, which the plugins cannot use.
 */
final class AgentPath {
    private static final Map<String, Path> COPIES = new HashMap<>();

    private AgentPath() {}

    /**
     * The file itself, or else a copy in a private folder that is deleted when this JVM exits. Thread-safe.
     *
     * @throws IOException if a copy is needed and cannot be made; its message is for the user
     */
    static synchronized Path loadable(Path agent) throws IOException {
        if (!agent.toString().contains("=")) {
            return agent;
        }
        try {
            String version = agent + " " + Files.getLastModifiedTime(agent);
            if (!COPIES.containsKey(version) || !Files.exists(COPIES.get(version))) {
                COPIES.put(version, copy(agent));
            }
            return COPIES.get(version);
        } catch (IOException e) {
            throw new IOException(
                    agent + " cannot be loaded as an agent, because its path contains '=', and" + " copying it failed ("
                            + e.getMessage() + "). Move it to another folder",
                    e);
        }
    }

    private static Path copy(Path agent) throws IOException {
        Path parent = Stream.of(System.getProperty("java.io.tmpdir"), "/tmp", System.getProperty("user.home"))
                .map(name -> Path.of(name).toAbsolutePath())
                .filter(folder -> !folder.toString().contains("=") && Files.isWritable(folder))
                .findFirst()
                .orElseThrow(() -> new IOException("there is no writable temporary folder without one"));
        Path folder = Files.createTempDirectory(parent, "postage-agent");
        Path copy = folder.resolve(agent.getFileName().toString().replace('=', '-'));
        folder.toFile().deleteOnExit();
        copy.toFile().deleteOnExit();
        return Files.copy(agent, copy);
    }
}
