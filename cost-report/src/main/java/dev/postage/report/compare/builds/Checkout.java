package dev.postage.report.compare.builds;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.console.Steps;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.result.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds commits in a temporary checkout, one at a time, and keeps the results. Not thread-safe. */
public final class Checkout implements Builds {
    /** The name of a source file or a document, at the end of a string. */
    private static final String FILE_IN_STRING = "[[:alnum:]_.$-]+\\.(java|kt|groovy|scala|md|adoc|rst)[\"']";

    private final WorkingCopy repository;
    private final Path root;
    private final CommitFolders folders;
    private final Build build;
    private final Steps steps;
    private final FailureQuotes quotes;
    private final Map<Commit, BuildResult> builds = new HashMap<>();
    private final Set<Commit> mixed = new HashSet<>();
    private final Map<Commit, BuildResult> inPlace = new HashMap<>();
    private Optional<Commit> first = Optional.empty();
    private int runs;

    /**
     * @param folder for files of this measurement alone, which the caller deletes; a real path, as build tools report it
     */
    public Checkout(WorkingCopy repository, Path folder, CommitOptions options, Cleanup cleanup, Steps steps)
            throws LaunchException, IOException {
        this.repository = repository;
        // Gradle names a project after its folder
        this.root = options.build().inPlace()
                ? CopyFolder.like(repository.root(), cleanup)
                : folder.resolve("checkout")
                        .resolve(Objects.toString(repository.root().getFileName(), "project"));
        this.folders = new CommitFolders(repository, root, folder, steps);
        Build.Invocation invocation =
                new Build.Invocation(repository.prefix(), options.build().arguments(), options.goesBeyondTests());
        this.build = new Build(root, folder, invocation, cleanup, steps);
        this.steps = steps;
        this.quotes = new FailureQuotes(steps);
    }

    /** From now on, skips the modules that the difference between two commits cannot reach. */
    public void limitToChange(Commit base, Commit now) throws LaunchException, InterruptedException {
        List<String> files = repository.changedFiles(base.hash(), now.hash());
        build.limitTo(files.isEmpty() || mayOpen(now, files) ? List.of() : files);
    }

    /** Whether the code of a commit may open one of these files, since a string in it ends with that file's name. */
    public boolean mayOpen(Commit commit, List<String> files) throws LaunchException, InterruptedException {
        Set<String> names = files.stream()
                .map(file -> file.substring(file.lastIndexOf('/') + 1))
                .collect(Collectors.toSet());
        List<String> named = repository.search(commit.hash(), FILE_IN_STRING, "*.java", "*.kt", "*.groovy", "*.scala");
        return named.stream().anyMatch(text -> names.contains(text.substring(0, text.length() - 1)));
    }

    /** See {@link Build#limitToClasses}. */
    public void limitToClasses(Set<String> names) {
        build.limitToClasses(names);
    }

    /** From now on, runs only a shard's tests. A renamed class stays in the shard that has its earlier counts. */
    public void limitToShard(Shard shard, Commit base, Commit now) throws LaunchException, InterruptedException {
        build.limitTo(shard, repository.renamedClasses(base.hash(), now.hash()));
    }

    /** The folders with changed code that the build of {@code now} leaves out, such as an included build's. */
    public List<String> changedElsewhere(Commit base, Commit now)
            throws LaunchException, IOException, InterruptedException {
        return ChangedModules.outside(
                resultOf(now).modules(), rootOf(now), repository.changedFiles(base.hash(), now.hash()));
    }

    /** The user's own build of a commit, whose result stands for that commit until {@link #leavePlace}. */
    public InPlaceBuild.Runs inPlace(Commit commit, InPlaceBuild own) throws IOException {
        first = Optional.of(commit);
        build.hide(repository.included());
        return agent -> {
            Optional<InPlaceBuild.Attempt> attempt =
                    build.runInPlace(new WorkingTree(repository.root(), root, own), agent, ++runs);
            attempt.ifPresent(run -> inPlace.put(commit, run.result()));
            steps.step("reading the counts of " + commit.name());
            return attempt;
        };
    }

    /** Whether counts from the user's working tree can be compared with those from this checkout. */
    public boolean resemblesWorkingTree() {
        return CopyFolder.areComparable(
                root.toString().length(), repository.root().toString().length());
    }

    /** Whether the counts of a commit can be compared with those of a base in this checkout. */
    public boolean isComparableWithCopy(Commit commit) {
        return !inPlace.containsKey(commit) || resemblesWorkingTree();
    }

    /** From now on, only the checkout shows what a commit has. */
    public void leavePlace() {
        inPlace.clear();
    }

    /** Spares the first build of a commit the compilation, if the user's own build has just done that. */
    public void adoptClasses(Commit commit) throws LaunchException, IOException, InterruptedException {
        if (!inPlace.containsKey(commit) || builds.containsKey(commit) || !build.canSkipCompiling()) {
            return;
        }
        List<Path> classFolders = inPlace.get(commit).modules().stream()
                .flatMap(module -> module.folders().layout().classFolders().stream())
                .filter(Files::isDirectory)
                .toList();
        if (!classFolders.stream().allMatch(folder -> folder.startsWith(repository.root()))) {
            return;
        }
        switchTo(commit);
        for (Path folder : classFolders) {
            for (Path file : FileTree.files(folder, "*")) {
                Path copy = root.resolve(repository.root().relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        build.skipCompilingOnce();
    }

    /** The top folder in which a built commit was first counted. */
    public Path rootOf(Commit commit) {
        return inPlace.containsKey(commit) ? repository.root() : root;
    }

    /** The modules of {@link #build}, only to be read: they may be those in the user's working tree. */
    public List<BuiltModule> modules(Commit commit) throws LaunchException, IOException, InterruptedException {
        return inPlace.containsKey(commit) ? inPlace.get(commit).built() : build(commit);
    }

    private BuildResult resultOf(Commit commit) throws LaunchException, IOException, InterruptedException {
        modules(commit);
        return known(commit).orElseThrow();
    }

    /** The result that stands for a commit; empty unless it was built. */
    private Optional<BuildResult> known(Commit commit) {
        return Optional.ofNullable(inPlace.getOrDefault(commit, builds.get(commit)));
    }

    /** From now on, skips no module. */
    public void includeAll() {
        build.limitTo(List.of());
        builds.clear();
    }

    @Override
    public BuildResult run(String why, Commit commit, TestSelection tests)
            throws LaunchException, IOException, InterruptedException {
        switchTo(commit);
        boolean unbuilt = !builds.containsKey(commit);
        if (builds.isEmpty()) {
            build.hide(repository.included());
        }
        if (!unbuilt && tests.kind() == TestSelection.Kind.ORDINARY) {
            restoreFiles(commit);
        }
        String run = tests.kind() == TestSelection.Kind.NONE ? "" : "run " + ++runs + ", " + why + ": ";
        String testing = run + "testing " + tests.describe(commit);
        BuildResult result;
        if (unbuilt) {
            steps.step(run + "building " + commit.name() + (run.isEmpty() ? ", without tests" : ""));
            result = build.runFirst(tests, testing, () -> repository.checkOut(commit.hash(), root));
            builds.put(commit, result);
        } else {
            steps.step(testing);
            result = mixed.contains(commit) ? build.runMixed(tests, testing) : build.runAgain(tests, testing);
        }
        quotes.show(commit.name(), result, !mixed.contains(commit));
        if (tests.agent().isPresent()) {
            steps.step("reading the counts of " + commit.name());
        }
        return result;
    }

    @Override
    public List<BuiltModule> build(Commit commit) throws LaunchException, IOException, InterruptedException {
        switchTo(commit);
        if (!builds.containsKey(commit)) {
            BuildResult result = run("", commit, TestSelection.NONE);
            if (result.breakdown().isPresent()) {
                throw failure(
                        commit.name() + " does not build: " + result.breakdown().get(), result);
            }
        }
        return builds.get(commit).built();
    }

    @Override
    public Commit withTestsOf(Commit other, Commit commit) throws LaunchException, IOException, InterruptedException {
        Set<Path> tests = new HashSet<>();
        for (Commit side : List.of(other, commit)) {
            build(side);
            restoreFiles(side);
            for (BuiltModule module : builds.get(side).modules()) {
                tests.addAll(module.folders().ownedByTests());
            }
        }
        Commit mix = new Commit(other.name() + " on the code of " + commit.name(), commit.hash());
        mixed.add(mix);
        FileTree.delete(folders.aside(mix));
        builds.put(mix, builds.get(commit));
        new MixedCopy(tests.stream()
                        .filter(folder -> folder.startsWith(root))
                        .map(root::relativize)
                        .toList())
                .make(root, folders.aside(other), folders.aside(mix));
        folders.mixed(mix, commit, other, path -> tests.stream().anyMatch(path::startsWith));
        return mix;
    }

    /** Undoes what the tests of the current commit have done to its files, which could spare another run its work. */
    private void restoreFiles(Commit commit) throws LaunchException, IOException, InterruptedException {
        build.leftovers().removeFrom(root, builds.get(commit).modules());
        folders.restoreSources();
    }

    /** Builds a commit as {@link #build} does, and reads the main code of all its modules, by their names. */
    public Map<String, List<CompiledClass>> mainCode(Commit commit)
            throws LaunchException, IOException, InterruptedException {
        return resultOf(commit).mainCode();
    }

    /** Builds a commit as {@link #build} does, and reads the data mappings that its resources declare. */
    public DataMappings mappings(Commit commit) throws LaunchException, IOException, InterruptedException {
        return resultOf(commit).mappings();
    }

    /** Fills the checkout of a commit with compiled code. */
    public interface Restorer {
        /**
         * Returns false, leaving no file behind, if it cannot.
         *
         * @param other the folder that holds the other commit meanwhile
         */
        boolean restore(Path root, Path other) throws IOException;
    }

    /** Tries to spare a commit its build. If that works, the commit has the same modules as the other, built one. */
    public boolean restore(Commit commit, Commit other, Restorer restorer)
            throws LaunchException, IOException, InterruptedException {
        switchTo(commit);
        boolean restored = restorer.restore(root, folders.aside(other));
        if (restored) {
            builds.put(commit, builds.get(other));
        }
        return restored;
    }

    @Override
    public boolean isBuilt(Commit commit) {
        return builds.containsKey(commit);
    }

    /** Whether every module of a built commit got to the end of its build. */
    public boolean isIntact(Commit commit) {
        return builds.get(commit).failures().isEmpty();
    }

    /** Whether the main code of a commit has been compiled, in place or here, whatever became of its tests. */
    public boolean isCompiled(Commit commit) {
        return known(commit)
                .filter(result -> result.failures().values().stream().allMatch(BuildResult.Failure::inTests))
                .isPresent();
    }

    /** The folder of the current commit. */
    public Path root() {
        return root;
    }

    /** The repository that the commits come from. */
    public WorkingCopy repository() {
        return repository;
    }

    /** The listener of the progress. */
    public Steps steps() {
        return steps;
    }

    private void switchTo(Commit commit) throws LaunchException, IOException, InterruptedException {
        first = first.or(() -> Optional.of(commit));
        if (folders.switchTo(commit)) {
            build.switchSides(
                    commit.equals(first.get())
                            ? List.of()
                            : repository.changedFiles(commit.hash(), first.get().hash()));
        }
    }

    /** Whether an existing file belongs to the private checkout, after following symbolic links. */
    public boolean contains(Path file) throws IOException {
        return file.toRealPath().startsWith(root.toRealPath());
    }

    /** The libraries of each module, without the project's own code; empty unless the commit was built. */
    public Optional<Map<String, List<Jar>>> libraries(Commit commit) {
        return known(commit).map(result -> result.libraries(rootOf(commit)));
    }

    /** The JDKs of a module in the commits built so far. */
    public List<JavaHome> jdks(String module) {
        return folders.commits().stream()
                .flatMap(commit -> Stream.ofNullable(builds.get(commit)))
                .flatMap(result -> result.modules().stream())
                .filter(built -> built.name().equals(module))
                .flatMap(built -> built.jdk().stream())
                .toList();
    }

    /** See {@link Build#movedToNewerJdk}. */
    public boolean movedToNewerJdk() {
        return build.movedToNewerJdk();
    }

    /** See {@link SupportModules}. */
    public SupportModules supportModules() {
        return build.supportModules();
    }

    /** See {@link Build#description}. */
    public String description() {
        return build.description();
    }

    @Override
    public LaunchException failure(String reason, BuildResult result) {
        return new LaunchException(reason + ".\n"
                + notes().stream().map(note -> note + "\n").collect(Collectors.joining()) + result.troubleshooting());
    }

    /** Says which files the checkouts have lacked, since a test that reads one does other work. */
    public List<String> notes() {
        return folders.notes();
    }
}
