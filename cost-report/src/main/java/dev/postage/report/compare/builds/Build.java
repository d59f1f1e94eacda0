package dev.postage.report.compare.builds;

import static java.util.function.Predicate.not;

import dev.postage.report.compare.git.IncludedFiles;
import dev.postage.report.compare.git.ProjectCopy;
import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.console.Steps;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Secrets;
import dev.postage.report.result.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The Maven or Gradle build of whichever commit is in a temporary checkout. Not thread-safe. */
public final class Build {
    /** An argument whose value could be a secret, which the name of a test is not. */
    private static final Pattern SETTING = Pattern.compile("(?s)(?!-D(it\\.)?test=|--tests=).*=.*");

    /** Quarkus builds and publishes its image in the same step as the package. */
    private static final List<String> NO_IMAGES = List.of(
            "-Dquarkus.container-image.build=false",
            "-Dquarkus.container-image.push=false",
            "-Dquarkus.kubernetes.deploy=false");

    private final String prefix;
    private final Path checkout;
    private final BuildExchange exchange;
    private final List<String> arguments;
    private final boolean scenarios;
    private final Secrets secrets;
    private final Cleanup cleanup;
    private final Steps steps;
    private final Shortcuts shortcuts;
    private final TestJdks jdks = new TestJdks();
    private final Leftovers leftovers = new Leftovers();
    private final SupportModules supportModules = new SupportModules();
    private List<Path> changed = List.of();
    private Set<String> classes = Set.of();
    private List<Integer> shard = List.of();
    private List<String> renamed = List.of();
    private List<Path> unsplit = List.of();
    private Optional<Path> folder = Optional.empty();
    private Counterparts counterparts = new Counterparts(List.of(), List.of());
    private List<Path> differences = List.of();
    private Optional<WorkingTree> tree = Optional.empty();
    private boolean lacksModule;
    private boolean precompiled;
    private Duration longestRun = Duration.ZERO;
    private Optional<Duration> mixedTimeLimit = Optional.empty();

    /** Writes the files of the current commit to the checkout's folder, which does not exist then. */
    public interface Sources {
        void checkOut() throws LaunchException, IOException, InterruptedException;
    }

    /**
     * What the user has asked of the build tool.
     *
     * @param prefix the path from the root of the checkout to the user's folder
     * @param scenarios whether to build what scenarios and cost tests need
     */
    public record Invocation(String prefix, List<String> arguments, boolean scenarios) {}

    /**
     * @param checkout the root of the checkout
     * @param scratch for temporary files
     */
    public Build(Path checkout, Path scratch, Invocation invocation, Cleanup cleanup, Steps steps) {
        this.prefix = invocation.prefix();
        this.checkout = checkout;
        this.exchange = new BuildExchange(scratch.resolve("exchange"));
        this.shortcuts = new Shortcuts(checkout, scratch);
        this.arguments = new ArrayList<>(invocation.arguments());
        this.scenarios = invocation.scenarios();
        this.secrets = Secrets.inEnvironment(System.getenv(), checkout)
                .addArguments(
                        arguments.stream().filter(SETTING.asMatchPredicate()).toList());
        this.cleanup = cleanup;
        this.steps = steps;
    }

    /** Whether a folder has a build file of Maven or Gradle. */
    public static boolean isIn(Path folder) {
        return ProjectCopy.BUILD_FILES.stream().map(folder::resolve).anyMatch(Files::isRegularFile);
    }

    /** Keeps the secrets in these files out of all messages and logs. */
    public void hide(IncludedFiles included) throws IOException {
        included.addTo(secrets);
    }

    /**
     * From now on, skips the modules that no change in these files can reach.
     *
     * @param files relative to the root of the repository; none to skip nothing
     */
    public void limitTo(List<String> files) {
        changed = ChangedModules.of(files).stream().map(checkout::resolve).toList();
    }

    /** From now on, a run of all ordinary tests has only these classes; none to lift that. */
    void limitToClasses(Set<String> names) {
        classes = names;
    }

    /** Gradle decides by itself what is up to date. */
    boolean canSkipCompiling() {
        return MavenTool.builds(tree.orElseThrow().root().resolve(prefix));
    }

    /** The next run finds its classes in the checkout. Any retry begins without them. */
    void skipCompilingOnce() {
        precompiled = true;
    }

    /** From now on, runs only a shard's ordinary tests. The map has the earlier simple names of classes. */
    public void limitTo(Shard own, Map<String, String> earlierNames) {
        shard = List.of(own.number(), own.count());
        renamed = earlierNames.keySet().stream()
                .map(name -> name + "\t" + earlierNames.get(name))
                .toList();
    }

    /** Notes the files in which the commit that is now in the checkout differs from the first that was built. */
    void switchSides(List<String> files) {
        differences = files.stream().map(checkout::resolve).toList();
    }

    /** Whether earlier counts are outdated, because a later run needed a newer JDK. From then on, all runs use that one. */
    public boolean movedToNewerJdk() {
        return jdks.raised();
    }

    /** A text that changes with the way in which the project is built. It may contain secrets. */
    public String description() {
        return arguments
                + (scenarios ? " with scenarios" : "")
                + (tree.isPresent() ? " in place" : "")
                + (shortcuts.whole() ? " whole" : "")
                + shard
                + renamed
                + unsplit.stream().map(checkout::relativize).toList()
                + (lacksModule ? counterparts : "")
                + supportModules.description();
    }

    /**
     * Builds a commit for the first time, and runs tests. A module that fails does not stop the others.
     *
     * @param step what the user is told while tests run
     * @throws LaunchException if there is no build file, the tool cannot be started, or it would write outside the
     *     checkout
     */
    public BuildResult runFirst(TestSelection tests, String step, Sources sources)
            throws LaunchException, IOException, InterruptedException {
        Sources retry = () -> {
            steps.step("building again with fewer shortcuts, because a module did not build");
            sources.checkOut();
        };
        BuildResult result = shortcuts.build(
                tests, MavenTool.builds(folder()), retry, (chosen, lengths) -> run(chosen, step, Optional.of(lengths)));
        counterparts = differences.isEmpty() ? Counterparts.of(result) : counterparts;
        return result;
    }

    /** Runs the user's own build with the same choice of tests. Later runs in the checkout resemble it. */
    Optional<InPlaceBuild.Attempt> runInPlace(WorkingTree own, Optional<SuiteAgent> agent, int number)
            throws LaunchException, IOException, InterruptedException {
        tree = Optional.of(own);
        request(TestSelection.ordinary(List.of(), List.of(), agent.map(SuiteAgent::asInPlace)), /* compiles= */ true);
        exchange.set("changed", changed.stream().map(own::fromCheckout).toList());
        return own.build().run(exchange, this, number);
    }

    /** Reads a run of the user's own build, whose output Postage does not have. */
    BuildResult readInPlace(BuildTool tool, Path place, BuildExchange.Facts facts) throws IOException {
        WorkingTree own = tree.orElseThrow();
        BuildResult result = new BuildReader(tool, own.root(), place, facts, new ExternalTool.Output(0, ""), secrets)
                .read(List.of());
        jdks.learn(facts.moved(own::toCheckout));
        supportModules.learn(facts);
        unsplit = facts.modulesWith("unsplit").stream()
                .map(own::toCheckout)
                .sorted()
                .toList();
        facts.values("goal").stream().filter(not(arguments::contains)).forEach(arguments::add);
        counterparts = Counterparts.of(result).moved(own::toCheckout);
        return result;
    }

    private List<Path> inCheckout(List<Path> modules) {
        return tree.map(own -> modules.stream().map(own::toCheckout).toList()).orElse(modules);
    }

    /** What the tests of all runs so far have written. */
    Leftovers leftovers() {
        return leftovers;
    }

    SupportModules supportModules() {
        return supportModules;
    }

    /** Runs tests of a commit that {@link #runFirst} has built. */
    public BuildResult runAgain(TestSelection tests, String step)
            throws LaunchException, IOException, InterruptedException {
        return run(tests, step, Optional.empty());
    }

    /**
     * Runs the tests of a {@link MixedCopy}. One may wait for something that the new code never does, so time is
     * limited.
     */
    BuildResult runMixed(TestSelection tests, String step) throws LaunchException, IOException, InterruptedException {
        mixedTimeLimit = Optional.of(longestRun.multipliedBy(3).plusMinutes(1));
        try {
            return runAgain(tests, step);
        } finally {
            mixedTimeLimit = Optional.empty();
        }
    }

    /** @param sources present for the first build of a commit */
    private BuildResult run(TestSelection tests, String step, Optional<SourceLengths> sources)
            throws LaunchException, IOException, InterruptedException {
        request(tests, sources.isPresent());
        boolean mayLackModule =
                !differences.isEmpty() && !counterparts.selected().isEmpty();
        Optional<BuildTool> named = namedTool();
        lacksModule |= mayLackModule && !isIn(folder()) && named.isEmpty();
        List<String> own = new ArrayList<>(arguments);
        Path place =
                mayLackModule && lacksModule ? counterparts.request(exchange, own, folder(), differences) : folder();
        // like the user's own build, one that starts in a module takes its siblings from a repository
        BuildTool tool = named.isPresent() && !lacksModule
                ? named.get()
                : BuildTool.in(place, tree.isPresent() && isIn(place) ? place : checkout, cleanup);
        ExternalTool.Output output = runWatched(tool, words(tests, own), step);
        BuildExchange.Facts facts = exchange.facts();
        if (facts.has("outside")) {
            throw new LaunchException(
                    "the build compiles into " + facts.values("outside").getFirst()
                            + ", which is outside the repository. Postage builds a copy, whose classes would"
                            + " replace your own there, so it has left that folder alone. Give the build a"
                            + " folder inside the project, for example with a property or profile after '--'");
        }
        if (mayLackModule && !lacksModule && !facts.has("output") && Counterparts.areNamedIn(arguments)) {
            lacksModule = true;
            return run(tests, step, sources);
        }
        jdks.learn(facts);
        leftovers.learn(facts);
        supportModules.learn(facts);
        return new BuildReader(tool, checkout, folder(), facts, output, secrets)
                .read(sources.isPresent() ? sources.get().changed() : List.of());
    }

    private static List<String> words(TestSelection tests, List<String> ofUser) {
        List<String> words = new ArrayList<>(List.of("-Dpostage.cost=" + tests.costMode()));
        if (tests.kind() != TestSelection.Kind.COST) {
            words.add("-Dpostage.skip");
        }
        if (tests.kind() == TestSelection.Kind.NONE) {
            words.add("-DskipTests");
        }
        words.addAll(ofUser);
        words.addAll(NO_IMAGES);
        return words;
    }

    private ExternalTool.Output runWatched(BuildTool tool, List<String> words, String step)
            throws LaunchException, IOException, InterruptedException {
        try (BuildWatcher watcher = new BuildWatcher(exchange, steps, step)) {
            watcher.start();
            long startNs = System.nanoTime();
            ExternalTool.Output output = tool.run(words, exchange);
            longestRun = Duration.ofNanos(Math.max(longestRun.toNanos(), System.nanoTime() - startNs));
            return output;
        }
    }

    private void request(TestSelection tests, boolean compiles) throws IOException {
        exchange.reset();
        if (tests.kind() != TestSelection.Kind.NONE) {
            exchange.set("tests", List.of(tests.kind().name().toLowerCase(Locale.ROOT)));
        }
        exchange.set(compiles ? "only" : "modules", inCheckout(tests.modules()));
        boolean all =
                tests.kind() == TestSelection.Kind.ORDINARY && tests.classes().isEmpty();
        exchange.set("classes", all ? classes : tests.classes());
        exchange.set("precompiled", precompiled);
        precompiled = false;
        exchange.set("excluded", tests.excluded());
        exchange.set("changed", changed);
        exchange.set("shard", tests.kind() == TestSelection.Kind.ORDINARY ? shard : List.of());
        exchange.set("renamed", renamed);
        exchange.set("scenarios", scenarios && (compiles || tests.modules().isEmpty()));
        exchange.set("whole", shortcuts.whole());
        exchange.set("plain", shortcuts.plain());
        exchange.set("mixed", mixedTimeLimit.map(Duration::toSeconds).stream().toList());
        exchange.set("checkout", List.of(checkout));
        exchange.set("unsplit", unsplit);
        exchange.set("locale", tree.map(own -> own.build().locale()).stream().toList());
        if (tests.agent().isPresent()) {
            tests.agent().get().writeTo(exchange);
            jdks.writeTo(exchange);
            exchange.set("main-code", inCheckout(supportModules.mainCode()));
        }
    }

    /** The user's folder, or the nearest above it that has a build file. The first side decides, because it names the modules. */
    private Path folder() throws LaunchException {
        if (folder.isEmpty()) {
            Path own = checkout.resolve(prefix);
            folder = Optional.of(namedTool().isPresent() ? own : BuildTool.nearestBuild(own, checkout));
        }
        return folder.get();
    }

    private Optional<BuildTool> namedTool() {
        return tree.flatMap(_ -> BuildTool.named(checkout.resolve(prefix), arguments, cleanup));
    }
}
