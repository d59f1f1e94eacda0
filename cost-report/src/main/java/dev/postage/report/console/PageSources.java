package dev.postage.report.console;

import dev.postage.plugin.BuildServer;
import dev.postage.report.code.classpath.SourceFiles;
import dev.postage.report.files.SourceText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Decides whether an HTML page shows source text, and finds it. */
public final class PageSources {
    /** The help for {@code --no-source}. */
    public static final String HELP = "Leave your source text out of the HTML page, as POSTAGE_SOURCE=off does.";

    private PageSources() {}

    /** Looks up files by name; empty if the option or the environment leaves them out. */
    public static Optional<Function<String, List<SourceText>>> of(Console console, boolean noSource) {
        // a misspelt "off" must not publish the source
        boolean allowed =
                console.environment().getOrDefault("POSTAGE_SOURCE", "").matches("(?i)|on|true");
        if (!allowed || noSource) {
            return Optional.empty();
        }
        SourceFiles files = new SourceFiles(console.directory(), console.environment());
        Predicate<String> quotable = quotable(files.root(), console.environment());
        return Optional.of(name -> files.texts(name).stream()
                .filter(text -> quotable.test(text.path()))
                .toList());
    }

    /**
     * Whoever may read a repository's reports may not see its ignored files or its submodules, so only its own tracked
     * files are quoted. Without a repository nothing shows what is private, and a build server would publish it.
     */
    private static Predicate<String> quotable(Path root, Map<String, String> environment) {
        if (!Files.exists(root.resolve(".git"))) {
            return _ -> BuildServer.variable(environment).isEmpty();
        }
        Set<String> tracked = trackedFiles(root);
        // a link may lead to any file
        return path -> tracked.contains(path) && !Files.isSymbolicLink(root.resolve(path));
    }

    /** Empty if Git is missing, or refuses the repository. */
    private static Set<String> trackedFiles(Path root) {
        ProcessBuilder builder = new ProcessBuilder("git", "-c", "core.fsmonitor=", "ls-files", "-z")
                .directory(root.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        // in a hook, these may name another repository
        builder.environment().keySet().removeAll(Set.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"));
        try (InputStream output = builder.start().getInputStream()) {
            return Set.copyOf(List.of(new String(output.readAllBytes(), StandardCharsets.UTF_8).split("\0", -1)));
        } catch (IOException _) {
            return Set.of();
        }
    }
}
