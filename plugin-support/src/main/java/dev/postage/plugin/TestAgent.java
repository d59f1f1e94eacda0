package dev.postage.plugin;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * How the agent is attached to the test JVMs of one module or task. All paths are absolute.
 *
 * @param jar {@code postage.jar}
 * @param jdk the home of the JDK that runs the tests
 * @param classCache a folder that only these JVMs use
 * @param options further options as the agent takes them, such as {@code tree=on}; may be empty
 */
public record TestAgent(Path jar, Path jdk, CountsFolder counts, Path classCache, String options) {
    /** A hundred times the JVM's defaults: optimising instrumented code that is only warm takes longer than it saves. */
    public static final List<String> JIT_OPTIONS = List.of(
            "-XX:Tier4InvocationThreshold=500000",
            "-XX:Tier4MinInvocationThreshold=60000",
            "-XX:Tier4CompileThreshold=1500000",
            "-XX:Tier4BackEdgeThreshold=4000000");

    /**
     * Creates the folder of the class cache, and deletes the caches of other versions of Postage, JDKs and options from it.
     *
     * @throws PostageException if the agent cannot run on this JDK or from this jar, or if the folder cannot be changed
     */
    public void prepare() throws PostageException {
        requireUsable();
        GeneratedFiles.CLASS_CACHE.deleteIn(ScenarioCommands.create(classCache), cacheFile());
    }

    private void requireUsable() throws PostageException {
        Optional<Integer> tooOld = MeasuredJdk.releaseIfTooOld(jdk);
        if (tooOld.isPresent()) {
            throw new PostageException("The tests run on Java " + tooOld.get() + ", but Postage's agent needs Java "
                    + MeasuredJdk.OLDEST + " or newer. Run them on a newer toolchain, or set postage.skip.");
        }
        try {
            AgentPath.loadable(jar);
        } catch (IOException e) {
            throw new PostageException(e.getMessage() + ".", e);
        }
    }

    /**
     * The argument for {@code java}, not quoted.
     *
     * @throws UncheckedIOException if the agent cannot run from this jar, which {@link #prepare} also reports
     */
    public String argument() {
        return "-javaagent:" + loadableJar() + "=out=" + escaped(counts.template()) + ",woven="
                + escaped(cacheFile().toString()) + (options.isBlank() ? "" : "," + options.strip());
    }

    private Path loadableJar() {
        try {
            return AgentPath.loadable(jar);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** The agent ignores a cache that was made under other conditions and never replaces it, so they are part of the name. */
    private Path cacheFile() {
        String conditions = String.join("\n", stamp(jar), stamp(jdk.resolve("release")), options);
        return classCache.resolve(UUID.nameUUIDFromBytes(conditions.getBytes(StandardCharsets.UTF_8)) + ".classes");
    }

    private static String stamp(Path path) {
        File file = path.toFile();
        return file + " " + file.length() + " " + file.lastModified();
    }

    private static String escaped(String value) {
        return value.replace(",", ",,");
    }
}
