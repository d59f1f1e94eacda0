package dev.postage.report.compare.suites;

import dev.postage.report.code.directives.HotPath;
import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.compare.Shards;
import dev.postage.report.compare.builds.Adjustments;
import dev.postage.report.compare.builds.BuildLog;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.Builds;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.ModuleClassPaths;
import dev.postage.report.compare.builds.SuiteAgent;
import dev.postage.report.compare.builds.TestReports;
import dev.postage.report.compare.builds.TestSelection;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.methods.MethodComparison;
import dev.postage.report.compare.sides.Findings;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Secrets;
import dev.postage.report.read.BuildFolders;
import dev.postage.report.read.BuildLayout;
import dev.postage.report.read.SuiteGate;
import dev.postage.report.result.AcceptedCosts;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Draft;
import dev.postage.report.result.JarChange;
import dev.postage.report.result.Result;
import dev.postage.report.result.Shard;
import dev.postage.report.result.ShardResult;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.accept.AcceptLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;

/** Builds of one module whose tests cost what a script says. They write real class files and counts files. */
final class ScriptedBuilds implements Builds, Findings.Verdicts {
    static final Commit BASE = new Commit("base", "1");
    static final Commit NOW = new Commit("now", "2");
    private static final Commit MIXED = new Commit("mixed", "2");
    private static final Commit REVERSED = new Commit("reversed", "1");

    /** Each run so far: the commit, {@code plain} if it had no agent, and the tests that ran. */
    final List<String> runs = new ArrayList<>();

    /** What the user was told about each of those runs. */
    final List<String> reasons = new ArrayList<>();

    private final Path folder;
    private final Map<String, String> script;
    private final Set<Commit> tested = new HashSet<>();
    private Builds project = this;
    private boolean baseIsBuilt;

    /** Whether the first further run was that of all old tests on the new code. */
    boolean beganWithAllOldTests;

    /**
     * @param script has the {@link ScriptedCode} as {@code change}, and the {@link ScriptedTest}s of the runs {@code
     *     base}, {@code now} and {@code mixed}. Further runs repeat those, unless there is an entry such as {@code now
     *     again}, {@code now narrow} for some classes only, {@code now plain} without the agent, or
     *     {@code now alone} for both. A run may also be {@code crash}.
     *     {@code jar} names a file on the class path. With {@code outside}, the counts have a total for each method and
     *     thread, which includes that many instructions outside the tests. {@code module} renames the module after the
     *     base, and {@code broken} lists the commits at which a second module does not compile. With {@code cached}, the
     *     base has yet to be built. Without {@code mixed}, only edited tests cost there what they did at the base.
     *     {@code reversed} has the tests of {@code now} that pass on the base.
     *     {@code code} is like {@code change}, but applies to both commits. {@code files} has the paths that differ,
     *     and {@code upgraded} a jar that the report lists as changed
     */
    ScriptedBuilds(Path scratch, Map<String, String> script) throws IOException {
        this.folder = Files.createTempDirectory(scratch, "builds");
        this.script = script;
        compile(BASE, BASE);
        compile(NOW, NOW);
    }

    /** Adds a module, whose script must give it another {@code name}. */
    ScriptedBuilds beside(ScriptedBuilds other) {
        project = new TwoModules(this, other);
        return this;
    }

    SuiteCounter counter(Commit commit) {
        return new SuiteCounter(project, commit, new SuiteAgent(folder, folder, List.of()));
    }

    /** Compares the commits, with the script's {@code options}, {@code limit} and {@code accept} lines. */
    Result compare() throws Exception {
        return compare(Optional.empty());
    }

    /** The same as one shard, whose script has only its own tests. It may name another {@code commit}. */
    Result compare(Optional<Shard> shard) throws Exception {
        CountedSuites now = counter(NOW).count("", shard.isPresent());
        ChangedFiles files = new ChangedFiles(Stream.ofNullable(script.get("files"))
                .flatMap(paths -> Stream.of(paths.split(" ", 0)))
                .toList());
        CountedSuites base = counter(BASE).countBase("", shard.isPresent(), files);
        MovedTests moved = new MovedTests(SavedSuites.of(base, DataMappings.NONE), now);
        SavedSuites before = shard.isPresent() ? moved.followed().withModulesOf(now) : moved.followed();
        runs.clear();
        reasons.clear();
        baseIsBuilt = !script.containsKey("cached");
        String options = script.getOrDefault("options", "");
        Set<String> unchanged = testsOf(NOW).stream()
                .filter(test -> !test.is("edited"))
                .map(ScriptedTest::sourceFile)
                .collect(Collectors.toSet());
        MethodComparison methods = new MethodComparison(before.classes().main().editsIn(now.classes()));
        SuiteComparison.Compared compared = new SuiteComparison(
                        "base",
                        before,
                        now,
                        moved,
                        new BranchChange(methods.edits(), hotPaths(), files, unchanged),
                        new SuiteComparison.Terms(
                                Stream.ofNullable(script.get("limit")).toList(),
                                options.contains("strict"),
                                shard.isPresent(),
                                options.contains("in-place")))
                .compare(counter(BASE), counter(NOW), Optional.of(base));
        compared.workloads().forEach(methods::add);
        Findings findings = new Findings(this, List.of());
        findings.setTests(compared.findings());
        SuiteComparisonNotes gaps = new SuiteComparisonNotes("base", before, Optional.of(base), now);
        gaps.warnings(shard).forEach(findings::add);
        gaps.background().forEach(findings::add);
        findings.finish(
                "tests",
                Differences.of(
                                Stream.ofNullable(script.get("upgraded"))
                                        .map(jar -> new JarChange(jar, Optional.of("1"), Optional.of("2"), true))
                                        .toList(),
                                List.of())
                        .withChangedMethods(methods.result(
                                folder, module(NOW).folders().layout().main(), false, List.of())));
        if (shard.isPresent()) {
            Map<String, String> lines = script.containsKey("accept")
                    ? Map.of("abc1234", "Postage-Accept: " + script.get("accept"))
                    : Map.of();
            ShardResult.Request request = new ShardResult.Request(
                    new ShardResult.Commits(BASE.hash(), script.getOrDefault("commit", NOW.hash()), Optional.empty()),
                    options,
                    options.contains("strict"),
                    options.contains("require-checked"),
                    lines);
            ShardResult.Gaps missing = Shards.gaps(
                    now.unmatched(Stream.ofNullable(script.get("limit")).toList()),
                    compared.findings().modules(),
                    Optional.of(now),
                    Optional.of(moved.followed()));
            findings.settleWith(draft -> Shards.settle(draft, shard.get(), request, methods.forMerging(), missing));
        } else {
            findings.settleWith(this::settle);
        }
        return findings.report();
    }

    /**
     * Saves {@code base} as a baseline, and checks {@code now} against that file. The option {@code rerun} adds a
     * second run. With {@code save}, {@code now} is saved over it, and {@code base again} is checked.
     */
    Result checkAgainstSaved() throws Exception {
        String options = script.getOrDefault("options", "");
        Optional<String> name = Optional.of("main");
        List<String> limits = Stream.ofNullable(script.get("limit")).toList();
        SuiteGate gate = new SuiteGate(folder, limits, name, name, Optional.of(options.contains("strict")));
        gate.save(suiteOf(BASE));
        SuiteCost checked = suiteOf(NOW);
        if (options.contains("save")) {
            gate.save(checked);
            checked = suiteOf(BASE);
        }
        Optional<SuiteCost> rerun = options.contains("rerun") ? Optional.of(suiteOf(NOW)) : Optional.empty();
        return settle(Draft.of(gate.judge(checked, rerun)));
    }

    /**
     * The script's {@code hot} has a method of {@code Cart}, followed by those that it may call. It only reaches those
     * with a question mark through an interface.
     */
    private HotPaths hotPaths() {
        List<MethodKey> reach = Stream.ofNullable(script.get("hot"))
                .flatMap(names -> Stream.of(names.split(" ", 0)))
                .map(name -> new MethodKey("Cart", name.replace("?", ""), "()V"))
                .toList();
        Set<MethodKey> direct = reach.stream()
                .filter(method -> !script.get("hot").contains(method.name() + "?"))
                .collect(Collectors.toSet());
        return new HotPaths(
                reach.stream()
                        .limit(1)
                        .map(method -> new HotPath(
                                method, Set.copyOf(reach), direct, /* usesLibraries= */ true, /* byName= */ false))
                        .toList(),
                script.getOrDefault("change", "").contains("jars"));
    }

    Path savedBaseline() {
        return folder.resolve("baselines/main.tests");
    }

    CountedSuites counted(Commit commit) throws Exception {
        return counter(commit).count("to count the tests", /* inShard= */ false);
    }

    private SuiteCost suiteOf(Commit commit) throws Exception {
        return counted(commit).suites().get("");
    }

    private Result settle(Draft report) {
        List<AcceptLine> accepted = Stream.ofNullable(script.get("accept"))
                .map(line ->
                        AcceptLine.parse("abc1234", "Postage-Accept: " + line).orElseThrow())
                .toList();
        return new AcceptedCosts(report, accepted)
                .accepted()
                .finishCheck(script.getOrDefault("options", "").contains("require-checked"));
    }

    @Override
    public BuildResult run(String why, Commit commit, TestSelection selection) throws IOException {
        reasons.add(why);
        baseIsBuilt |= commit.equals(BASE);
        beganWithAllOldTests |=
                runs.isEmpty() && commit.equals(MIXED) && selection.classes().isEmpty();
        String text = commit.equals(MIXED) && !script.containsKey("mixed")
                ? oldTestsIn(scriptOf(NOW, selection))
                : scriptOf(commit, selection);
        BuiltModule module = module(commit);
        boolean crashes = text.equals("crash");
        List<ScriptedTest> tests = new ArrayList<>();
        for (ScriptedTest test : ScriptedTest.parseAll(crashes ? "" : text)) {
            if ((selection.classes().isEmpty() || selection.classes().contains(test.className()))
                    && !selection.excluded().contains(test.className() + "#runs")
                    && isRunnable(module, test)) {
                tests.add(test);
            }
        }
        runs.add(commit.name()
                + (selection.agent().isEmpty() ? " plain" : "")
                + tests.stream().map(ScriptedTest::name).collect(Collectors.joining(" ", "(", ")")));
        return new BuildResult(
                List.of(module),
                List.of(),
                new TestReports(
                        tests.stream()
                                .filter(test -> !test.is("endpoint"))
                                .flatMap(test -> test.outcomes(module.folder()))
                                .toList(),
                        tests.stream().allMatch(test -> test.is("lost"))
                                        || selection.agent().isEmpty()
                                ? Map.of()
                                : Map.of(module.name(), writeCounts(commit, tests))),
                crashes ? Map.of(module.name(), new BuildResult.Failure("the JVM crashed", true)) : failures(commit),
                new Adjustments(Map.of(Adjustments.Kind.AGENT, List.of("counts")), List.of()),
                new BuildLog("", new Secrets(folder)));
    }

    private Map<String, BuildResult.Failure> failures(Commit commit) {
        return script.getOrDefault("broken", "").contains(commit.name())
                ? Map.of("lib", new BuildResult.Failure("no symbol", false))
                : Map.of();
    }

    private String scriptOf(Commit commit, TestSelection selection) {
        String again = tested.add(commit) ? "" : " again";
        String kind =
                selection.agent().isEmpty() ? " plain" : selection.classes().isEmpty() ? again : " narrow";
        boolean alone = selection.agent().isEmpty() && !selection.classes().isEmpty();
        boolean seeded =
                selection.agent().stream().anyMatch(agent -> agent.options().contains("seeds=fixed"));
        return Stream.of(alone ? " alone" : seeded ? " seeded" : kind, kind, again, "")
                .flatMap(suffix -> Stream.ofNullable(script.get(commit.name() + suffix)))
                .findFirst()
                .or(() -> Optional.of("").filter(_ -> commit.equals(REVERSED)))
                .orElseThrow(() -> new AssertionError("the script has no run of " + commit.name()));
    }

    private String oldTestsIn(String today) {
        if (today.equals("crash")) {
            return today;
        }
        Map<String, String> tests = new LinkedHashMap<>();
        Stream.of(script.get("base").split("; ", 0)).forEach(test -> tests.put(test.split("[= ]", 2)[0], test));
        Stream.of(today.split("; ", 0))
                .filter(test -> !test.contains("edited"))
                .forEach(test -> tests.replace(test.split("[= ]", 2)[0], test));
        return String.join("; ", tests.values());
    }

    private static boolean isRunnable(BuiltModule module, ScriptedTest test) throws IOException {
        Path file = module.classPaths().testClasses().get(0).resolve(test.className() + ".class");
        return Files.notExists(file)
                || (new ClassReader(Files.readAllBytes(file)).getAccess() & Opcodes.ACC_ABSTRACT) == 0;
    }

    @Override
    public boolean isBuilt(Commit commit) {
        return baseIsBuilt || !commit.equals(BASE);
    }

    @Override
    public List<BuiltModule> build(Commit commit) {
        if (!isBuilt(commit)) {
            runs.add("compile base");
            baseIsBuilt = true;
        }
        return List.of(module(commit));
    }

    @Override
    public Commit withTestsOf(Commit other, Commit commit) throws IOException {
        build(BASE);
        Commit mix = other.equals(BASE) ? MIXED : REVERSED;
        compile(mix, other);
        return mix;
    }

    @Override
    public LaunchException failure(String reason, BuildResult result) {
        return new LaunchException(reason);
    }

    @Override
    public void checked(String part, Result soFar) {}

    @Override
    public void counted(Result cases) {}

    private BuiltModule module(Commit commit) {
        Path root = folder.resolve(commit.name());
        List<Path> tests = List.of(root.resolve("target/test-classes"));
        BuildLayout layout = new BuildLayout(List.of(root.resolve("target/classes")), tests, List.of());
        return new BuiltModule(
                script.getOrDefault("name", commit.equals(BASE) ? "" : script.getOrDefault("module", "")),
                new BuildFolders(root, root.resolve("target"), layout),
                List.of(),
                Optional.empty(),
                new ModuleClassPaths(
                        tests,
                        Stream.ofNullable(script.get("jar"))
                                .map(root::resolve)
                                .map(Jar::of)
                                .toList(),
                        List.of(),
                        Set.of()),
                true);
    }

    private ScriptedCode codeOf(Commit commit) {
        return ScriptedCode.of(script.getOrDefault("code", "") + " "
                + (commit.hash().equals(BASE.hash()) ? "" : script.getOrDefault("change", "")));
    }

    private List<ScriptedTest> testsOf(Commit commit) {
        return ScriptedTest.parseAll(script.getOrDefault(commit.name(), "")).stream()
                .filter(test -> !test.is("endpoint"))
                .toList();
    }

    private void compile(Commit commit, Commit withTests) throws IOException {
        Path main =
                Files.createDirectories(module(commit).folders().layout().main().get(0));
        for (Map.Entry<String, byte[]> type : codeOf(commit).classes().entrySet()) {
            Files.write(main.resolve(type.getKey() + ".class"), type.getValue());
        }
        Path tests = Files.createDirectories(
                module(commit).classPaths().testClasses().get(0));
        for (ScriptedTest test : testsOf(withTests)) {
            String outer = test.name().toUpperCase(Locale.ROOT);
            Files.write(
                    tests.resolve(outer + ".class"),
                    ScriptedCode.type(outer, test.sourceFile(), false).toByteArray());
            Files.write(tests.resolve(test.className() + ".class"), ScriptedCode.classOf(test));
        }
    }

    private Path writeCounts(Commit commit, List<ScriptedTest> tests) throws IOException {
        Optional<Long> outside = Optional.ofNullable(script.get("outside")).map(Long::valueOf);
        return new ScriptedCounts(
                        codeOf(commit),
                        module(commit).classPaths().testClasses().get(0),
                        outside)
                .write(tests, folder);
    }
}
