package dev.postage.report.cli.releases;

import dev.postage.report.cli.session.ShellQuoting;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The user's Git repository with its submodules. Its files, index, branches and configuration are never changed, and
 * nothing is fetched. Not thread-safe.
 */
public final class WorkingCopy {
    private static final String INDEX = "GIT_INDEX_FILE";

    private final Path directory;
    private final Path root;
    private final Path scratch;
    private final Cleanup cleanup;
    private final List<String> missingSubmodules = new ArrayList<>();
    private int indexes;

    /**
     * @param directory any folder of the repository
     * @param scratch an empty folder for temporary files
     * @throws LaunchException if the directory is in no repository
     */
    public WorkingCopy(Path directory, Path scratch, Cleanup cleanup) throws LaunchException, InterruptedException {
        this.directory = directory;
        this.root = Path.of(new Git(directory, cleanup).required("rev-parse", "--show-toplevel"));
        this.scratch = scratch;
        this.cleanup = cleanup;
    }

    /** The folder that the user is in. */
    public Path directory() {
        return directory;
    }

    /** The path of {@link #directory} within the repository; empty at its root. */
    public String prefix() throws LaunchException, InterruptedException {
        return new Git(directory, cleanup).required("rev-parse", "--show-prefix");
    }

    /**
     * The hash of the commit that a revision names.
     *
     * @throws LaunchException if there is none
     */
    public String commit(String revision) throws LaunchException, InterruptedException {
        Git git = new Git(root, cleanup);
        Optional<String> commit = git.commit(revision);
        if (commit.isEmpty()) {
            throw new LaunchException("there is no commit '" + revision + "' in the repository at " + directory
                    + (isShallow(git)
                            ? ", which is a shallow clone. Fetch its history with: " + fetch(git, List.of())
                            : ". Check the name, or fetch the commit first"));
        }
        return commit.get();
    }

    /** The hash of a commit's files, which commits with the same content share. */
    public String tree(String commit) throws LaunchException, InterruptedException {
        return new Git(root, cleanup).created("rev-parse", commit + "^{tree}");
    }

    /**
     * The environment variables that a commit's code or build may read: the names in capitals that occur in quotes, after
     * {@code env.} or in a placeholder. Scripts, workflows and documentation are not searched.
     */
    public Set<String> variablesNamedIn(String commit) throws LaunchException, InterruptedException {
        String pattern = "(env[.]|[$][{]|['\"])[A-Z][A-Z0-9_]+";
        return new Git(root, cleanup)
                .run(
                        "grep",
                        "-IohE",
                        "--no-color",
                        pattern,
                        commit,
                        "--",
                        ":!.github",
                        ":!*mvnw*",
                        ":!*gradlew*",
                        ":!*.sh",
                        ":!*.md")
                .text()
                .lines()
                .map(match -> match.replaceFirst("^[^A-Z]*", ""))
                .collect(Collectors.toSet());
    }

    private static boolean isShallow(Git git) throws LaunchException, InterruptedException {
        return git.required("rev-parse", "--is-shallow-repository").equals("true");
    }

    /** A shallow clone usually tracks a single branch, so the command asks for all. */
    private static String fetch(Git git, List<String> options) throws LaunchException, InterruptedException {
        List<String> remotes = git.required("remote").lines().toList();
        String remote = remotes.isEmpty() || remotes.contains("origin") ? "origin" : remotes.get(0);
        List<String> words = new ArrayList<>(List.of("git"));
        words.addAll(options);
        words.addAll(isShallow(git) ? List.of("fetch", "--unshallow") : List.of("fetch"));
        words.addAll(List.of(remote, "+refs/heads/*:refs/remotes/" + remote + "/*"));
        return ShellQuoting.join(words);
    }

    /**
     * Commits the tracked files as they are now, on no branch. That includes files added with {@code git add -N} and
     * changes inside submodules.
     *
     * @return the hash of that commit
     */
    public String snapshot() throws LaunchException, InterruptedException {
        return snapshot(root);
    }

    private String snapshot(Path repository) throws LaunchException, InterruptedException {
        Git git = new Git(repository, cleanup).with(INDEX, copyOfIndex(repository));
        git.required("add", "--update");
        for (String path : git.submodules(git.created("write-tree")).keySet()) {
            if (Files.exists(repository.resolve(path).resolve(".git"))) {
                git.required("update-index", "--cacheinfo", "160000", snapshot(repository.resolve(path)), path);
            }
        }
        return git.created(
                "commit-tree", "--no-gpg-sign", "-p", "HEAD", "-m", "Uncommitted changes", git.created("write-tree"));
    }

    private Path copyOfIndex(Path repository) throws LaunchException, InterruptedException {
        Path index = repository.resolve(new Git(repository, cleanup).required("rev-parse", "--git-path", "index"));
        try {
            // Git compares the index's timestamp with those of the files
            return Files.copy(index, newIndex(), StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException e) {
            throw new LaunchException("Git's index " + index + " cannot be copied: " + e.getMessage());
        }
    }

    private Path newIndex() {
        indexes++;
        return scratch.resolve("index-" + indexes);
    }

    /**
     * Checks a commit out with its submodules, until the result is closed.
     *
     * @param folder must not exist
     * @throws LaunchException if a submodule lacks the commit that it needs
     */
    public Cleanup.Held<Path> checkOut(String commit, Path folder) throws LaunchException, InterruptedException {
        Cleanup.Held<Path> held = cleanup.hold(() -> folder, this::remove);
        Git git = new Git(root, cleanup);
        git.required("worktree", "add", "--quiet", "--detach", folder.toString(), commit);
        missingSubmodules.clear();
        checkOutSubmodules(git, commit, root, folder);
        return held;
    }

    private void checkOutSubmodules(Git parent, String commit, Path source, Path target)
            throws LaunchException, InterruptedException {
        for (Map.Entry<String, String> link : parent.submodules(commit).entrySet()) {
            String path = link.getKey();
            Optional<Path> repository = repositoryOfSubmodule(parent, commit, source, path);
            if (repository.isEmpty()) {
                missingSubmodules.add(root.relativize(source.resolve(path)).toString());
                continue;
            }
            Git git = new Git(target.resolve(path), cleanup)
                    .with("GIT_DIR", repository.get())
                    .with("GIT_WORK_TREE", target.resolve(path))
                    .with(INDEX, newIndex());
            if (git.commit(link.getValue()).isEmpty()) {
                throw new LaunchException("the submodule " + path + " lacks the commit " + link.getValue()
                        + ". Fetch it with: "
                        + fetch(git, List.of("--git-dir", repository.get().toString())));
            }
            git.required("read-tree", "--reset", "-u", link.getValue());
            checkOutSubmodules(git, link.getValue(), source.resolve(path), target.resolve(path));
        }
    }

    /** Git keeps the repository of a submodule that has since been moved or removed, under the submodule's name. */
    private Optional<Path> repositoryOfSubmodule(Git parent, String commit, Path source, String path)
            throws LaunchException, InterruptedException {
        if (Files.exists(source.resolve(path).resolve(".git"))) {
            return Optional.of(gitDirectory(new Git(source.resolve(path), cleanup)));
        }
        Path modules = gitDirectory(parent).resolve("modules");
        String suffix = ".path=" + path;
        return parent.run("config", "--blob", commit + ":.gitmodules", "--list")
                .text()
                .lines()
                .filter(line -> line.startsWith("submodule.") && line.endsWith(suffix))
                .map(line -> modules.resolve(line.substring("submodule.".length(), line.length() - suffix.length())))
                .filter(Files::isDirectory)
                .findFirst();
    }

    private static Path gitDirectory(Git git) throws LaunchException, InterruptedException {
        return Path.of(git.required("rev-parse", "--absolute-git-dir"));
    }

    /** A sentence about the submodules that the last checkout left empty; empty if there are none. */
    public Optional<String> submoduleAdvice() {
        return missingSubmodules.isEmpty()
                ? Optional.empty()
                : Optional.of("Submodules that were never cloned stay empty: " + String.join(", ", missingSubmodules)
                        + ". Clone them with: "
                        + ShellQuoting.join(
                                List.of("git", "-C", root.toString(), "submodule", "update", "--init", "--recursive")));
    }

    private void remove(Path folder) {
        try (Cleanup own = new Cleanup()) {
            new Git(root, own).run("worktree", "remove", "--force", folder.toString());
        } catch (LaunchException gone) {
            // its files are removed with the command's other ones, and Git forgets folders that are gone
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
