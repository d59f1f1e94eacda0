package dev.postage.report.compare.git;

import dev.postage.report.console.ShellQuoting;
import dev.postage.report.files.Spelling;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The user's repository or one of its submodules, which is only ever read.
 *
 * @param directory the Git directory that has its {@code HEAD} and index
 * @param common the one that has its objects, refs and configuration; another only for a linked worktree
 */
record SourceRepository(Path directory, Path common, Cleanup cleanup) {

    /**
     * The repository in which this Git runs.
     *
     * @throws LaunchException if there is none
     */
    static SourceRepository of(Git git) throws LaunchException, InterruptedException {
        return at(Path.of(git.required("rev-parse", "--absolute-git-dir")), git.cleanup());
    }

    static SourceRepository at(Path directory, Cleanup cleanup) throws LaunchException, InterruptedException {
        String common = reader(directory, cleanup).required("rev-parse", "--git-common-dir");
        return new SourceRepository(directory, directory.resolve(common).normalize(), cleanup);
    }

    private Git git() {
        return reader(directory, cleanup);
    }

    private static Git reader(Path directory, Cleanup cleanup) {
        return new Git(directory, cleanup)
                .with("GIT_DIR", directory.toString())
                // the configuration of a removed submodule names a folder that is gone
                .with("GIT_WORK_TREE", directory.toString())
                // a partial clone would fetch a commit that it lacks
                .with("GIT_ALLOW_PROTOCOL", "none");
    }

    /** The hash of the commit that a revision names; empty if the repository lacks it. */
    Optional<String> commit(String revision) throws LaunchException, InterruptedException {
        return git().commit(revision);
    }

    /** Its branches, tags and other refs: each as its hash, its name, and the ref that it points to if it is symbolic. */
    List<List<String>> refs() throws LaunchException, InterruptedException {
        return git().required("for-each-ref", "--format=%(objectname) %(refname) %(symref)")
                .lines()
                .filter(line -> line.matches("[0-9a-f]+ refs/.+"))
                .map(line -> List.of(line.strip().split(" ", -1)))
                .toList();
    }

    /** The settings that apply to it and whose names match a regular expression. */
    Map<String, String> settings(String names) throws LaunchException, InterruptedException {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String entry :
                git().run("config", "-z", "--get-regexp", names).text().split("\0", -1)) {
            String[] parts = entry.split("\n", 2);
            if (parts.length == 2 && parts[0].matches(names)) {
                settings.put(parts[0], parts[1]);
            }
        }
        return settings;
    }

    /** See {@link Git#configurationFiles}. */
    List<Path> configurationFiles() throws LaunchException, InterruptedException {
        return git().configurationFiles();
    }

    /** The ref that a symbolic ref points to; empty for any other, such as a detached {@code HEAD}. */
    Optional<String> target(String ref) throws LaunchException, InterruptedException {
        String text = git().run("symbolic-ref", "--quiet", ref).text();
        return text.lines().filter(line -> line.startsWith("refs/")).findFirst();
    }

    /** The remotes {@code upstream} and {@code origin}, or all if it has neither. Others tend to be contributors' forks. */
    List<String> mainRemotes() throws LaunchException, InterruptedException {
        List<String> all = git().required("remote").lines().toList();
        List<String> usual =
                Stream.of("upstream", "origin").filter(all::contains).toList();
        return usual.isEmpty() ? all : usual;
    }

    /** The error for a revision that it lacks. */
    LaunchException missing(String revision) throws LaunchException, InterruptedException {
        return new LaunchException("there is no commit '" + revision + "' in this repository"
                + (isShallow()
                        ? ", which is a shallow clone. Fetch its history with: " + fetchCommand()
                        : "." + Spelling.hint(revision, refNames()) + " Check the name"
                                + (mainRemotes().isEmpty() ? "" : ", or fetch all branches with: " + fetchCommand())));
    }

    private List<String> refNames() throws LaunchException, InterruptedException {
        return refs().stream()
                .map(ref -> ref.get(1).replaceFirst("^refs/(heads|remotes|tags)/", ""))
                .toList();
    }

    Map<String, String> messagesSince(String base) throws LaunchException, InterruptedException {
        String log = git().required("rev-list", "--encoding=UTF-8", "--format=%x00%h%x00%B%x00", base + "..HEAD", "--");
        String[] fields = log.split("\0", -1);
        Map<String, String> messages = new LinkedHashMap<>();
        for (int i = 1; i + 1 < fields.length; i += 3) {
            messages.put(fields[i], fields[i + 1]);
        }
        return messages;
    }

    boolean isShallow() {
        return Files.exists(common.resolve("shallow"));
    }

    /** The command that fetches all history. A shallow clone usually tracks a single branch, so it asks for all. */
    String fetchCommand(String... gitOptions) throws LaunchException, InterruptedException {
        List<String> remotes = mainRemotes();
        String remote = remotes.isEmpty() || remotes.contains("origin") ? "origin" : remotes.getFirst();
        List<String> words = new ArrayList<>(List.of("git"));
        words.addAll(List.of(gitOptions));
        words.addAll(isShallow() ? List.of("fetch", "--unshallow") : List.of("fetch"));
        words.addAll(List.of(remote, "+refs/heads/*:refs/remotes/" + remote + "/*"));
        return ShellQuoting.join(words);
    }
}
