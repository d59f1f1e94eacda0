package dev.postage.report.compare.git;

import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.console.ShellQuoting;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs Git in a folder.
 *
 * @param variables added to its environment, which inherits none of Git's repository variables
 * @param settings each as {@code NAME=VALUE}
 */
public record Git(Path directory, Map<String, String> variables, List<String> settings, Cleanup cleanup) {
    static final int SHA_1_DIGITS = 40;

    /** The setting that every error about a repository's owner names, in any language. */
    private static final String SAFE_DIRECTORY = "safe.directory";

    /** No hooks, an author for temporary commits, and no side effects on the user's submodules. */
    private static final List<String> SETTINGS = List.of(
            "core.hooksPath=/dev/null",
            "core.fsmonitor=",
            "user.name=Postage",
            "user.email=postage@localhost",
            "submodule.recurse=false");

    /** A submodule in the output of {@code ls-files --stage -z}. */
    private static final Pattern GITLINK = Pattern.compile("(?:^|\0)160000 ([0-9a-f]+) \\d\t([^\0]+)");

    /** A file in the output of {@code ls-files --others -t -z}, which may follow a warning. */
    private static final Pattern UNTRACKED = Pattern.compile("(?:^|[\0\n])[?] ([^\0]+)");

    /** A file in the output of {@code config --show-origin -z}. */
    private static final Pattern ORIGIN = Pattern.compile("(?:^|[\0\n])file:([^\0]+)");

    Git(Path directory, Cleanup cleanup) {
        this(directory, Map.of(), SETTINGS, cleanup);
    }

    /**
     * Git for the repository that a folder is in, if there is one. Git distrusts that of another user, whose settings
     * could run commands. That adds no risk if the same user owns the folder or its build, which Postage runs anyway.
     *
     * @throws LaunchException if the repository belongs to anyone else
     */
    static Git at(Path folder, Cleanup cleanup) throws LaunchException, InterruptedException {
        return new Git(folder, cleanup).enter(folder);
    }

    /**
     * Like {@link #at}, for a submodule or its Git directory. Only the owners of this Git's folder and build are
     * trusted.
     *
     * @throws LaunchException if the repository belongs to anyone else
     */
    Git enter(Path folder) throws LaunchException, InterruptedException {
        Git git = new Git(folder, cleanup);
        ExternalTool.Output found = git.run("rev-parse", "--show-toplevel");
        if (found.exitCode() == 0 || !found.text().contains(SAFE_DIRECTORY)) {
            // a hook's variables are wrong once it changes folder, so they only serve a working tree without .git
            return found.exitCode() == 0 ? git : git.inheriting("GIT_DIR").inheriting("GIT_WORK_TREE");
        }
        Path top = Files.isRegularFile(folder.resolve("HEAD")) && Files.isDirectory(folder.resolve("refs"))
                ? folder
                : FileTree.nearestWith(".git", folder).orElse(folder);
        if (!new TrustedOwners(directory).own(top)) {
            throw new LaunchException("the repository in " + top
                    + " has another owner than this project. If you trust it, run: git config --global --add "
                    + SAFE_DIRECTORY + " " + ShellQuoting.join(List.of(top.toString())));
        }
        return git.with("GIT_DIR", top.resolve(".git").toString()).with("GIT_WORK_TREE", top.toString());
    }

    /** Whether a folder is in a repository that is not wholly in the hands of its {@link TrustedOwners}. */
    static boolean belongsToStranger(Path folder) {
        return FileTree.nearestWith(".git", folder).stream().anyMatch(top -> !new TrustedOwners(folder).own(top));
    }

    Git with(String variable, String value) {
        Map<String, String> all = new HashMap<>(variables);
        all.put(variable, value);
        return new Git(directory, all, settings, cleanup);
    }

    Git in(Path folder) {
        return new Git(folder, variables, settings, cleanup);
    }

    Git configured(List<String> more) {
        return new Git(
                directory,
                variables,
                Stream.concat(settings.stream(), more.stream()).toList(),
                cleanup);
    }

    /** A copy that has this process's value of a variable, if it is set. */
    Git inheriting(String variable) {
        String value = System.getenv(variable);
        return value == null ? this : with(variable, value);
    }

    /** The hash of the commit that a revision names; empty if the repository lacks it. */
    Optional<String> commit(String revision) throws LaunchException, InterruptedException {
        return hash("rev-parse", "--verify", "--quiet", "--end-of-options", revision + "^{commit}");
    }

    /** The hash that a command prints; empty if it fails. */
    Optional<String> hash(String... words) throws LaunchException, InterruptedException {
        ExternalTool.Output result = run(words);
        return result.exitCode() == 0 ? hashIn(result.text()) : Optional.empty();
    }

    /** Runs a command that prints a hash. */
    String created(String... words) throws LaunchException, InterruptedException {
        String text = required(words);
        return hashIn(text).orElseThrow(() -> new LaunchException("git " + words[0] + " printed no hash: " + text));
    }

    /** Finds the hash in a command's output, which may also contain warnings. */
    private static Optional<String> hashIn(String text) {
        return text.lines().filter(line -> line.matches("[0-9a-f]{40,64}")).findFirst();
    }

    /** The commits of the submodules in the index, by their paths. */
    Map<String, String> submodules() throws LaunchException, InterruptedException {
        Map<String, String> commits = new LinkedHashMap<>();
        GITLINK.matcher(required("ls-files", "--stage", "-z"))
                .results()
                .forEach(link -> commits.put(link.group(2), link.group(1)));
        return commits;
    }

    /** The files that are not in the index. A nested repository is one path, which ends with a slash. */
    List<String> untracked(String... arguments) throws LaunchException, InterruptedException {
        String text = required(words("ls-files --others -t -z", List.of(arguments)));
        return UNTRACKED.matcher(text).results().map(file -> file.group(1)).toList();
    }

    /** The files that its settings come from, in the order in which it opens them. No value is printed. */
    List<Path> configurationFiles() throws LaunchException, InterruptedException {
        return ORIGIN.matcher(required("config", "--list", "--name-only", "--show-origin", "-z"))
                .results()
                .map(origin -> directory.resolve(origin.group(1)))
                .distinct()
                .toList();
    }

    /** The words of a command, followed by arguments that may contain spaces. */
    static String[] words(String command, List<String> arguments) {
        return Stream.concat(Stream.of(command.split(" ", -1)), arguments.stream())
                .toArray(String[]::new);
    }

    /**
     * What a command prints.
     *
     * @throws LaunchException if it fails
     */
    String required(String... words) throws LaunchException, InterruptedException {
        ExternalTool.Output result = run(words);
        if (result.exitCode() != 0) {
            String reason = result.text()
                    .lines()
                    .filter(line -> line.matches("(fatal|error): .*"))
                    .findFirst()
                    .orElseGet(result::summary);
            throw new LaunchException("git " + words[0] + " failed in " + directory + ": " + reason);
        }
        return result.text().strip();
    }

    ExternalTool.Output run(String... words) throws LaunchException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git"));
        settings.forEach(setting -> command.addAll(List.of("-c", setting)));
        command.addAll(List.of(words));
        // build servers pass safe.directory and credentials this way
        Git complete = inheriting("GIT_CONFIG_COUNT").inheriting("GIT_CONFIG_PARAMETERS");
        return new ExternalTool(directory, complete.variables, "git cannot be started: put it on the PATH")
                .run(command, cleanup);
    }
}
