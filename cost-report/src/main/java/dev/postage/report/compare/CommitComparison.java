package dev.postage.report.compare;

import dev.postage.report.code.changes.BuiltCode;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.builds.CommitOptions.Subject;
import dev.postage.report.compare.costtests.ProjectCostTests;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.methods.MethodComparison;
import dev.postage.report.compare.scenarios.ModuleBenchmarks;
import dev.postage.report.compare.scenarios.ProjectBenchmarks;
import dev.postage.report.compare.scenarios.ProjectScenarios;
import dev.postage.report.compare.sides.Findings;
import dev.postage.report.compare.sides.SideMeter;
import dev.postage.report.compare.sides.TestFindings;
import dev.postage.report.compare.suites.SavedSuites;
import dev.postage.report.compare.suites.SuiteComparisonNotes;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.document.DocumentException;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.result.AdviceFilter;
import dev.postage.report.result.ChangedMethodChecks;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Draft;
import dev.postage.report.result.JarChanges;
import dev.postage.report.result.Note;
import dev.postage.report.result.Result;
import dev.postage.report.result.Shard;
import dev.postage.report.result.ShardResult;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares what a project's messages and tests cost now with what they cost at one of its commits. For one use on one
 * thread.
 *
 * <p>A module that does not build, or whose test JVM crashes, does not affect the verdict on the others. A module that
 * was renamed or split is compared with the one that most of its test classes came from.
 */
final class CommitComparison {
    private static final String TESTS = "tests";
    private static final String SCENARIOS = "scenarios";
    private static final String COST_TESTS = "cost tests";
    private static final String BENCHMARKS = "benchmarks";

    private final TestComparison tests;
    private final Checkout checkout;
    private final Commit base;
    private final Commit now;
    private final CommitOptions options;
    private final Findings findings;
    private final List<ScopedLimit> limits = new ArrayList<>();
    private List<String> unmatchedLimits;
    private Optional<WorkingTreeCount.Counted> suites = Optional.empty();
    private Optional<SavedSuites> baseSuites = Optional.empty();
    private Optional<MethodComparison> methods = Optional.empty();

    /** @throws LimitException if a limit is malformed */
    CommitComparison(TestComparison tests, Findings findings) throws LimitException {
        this.tests = tests;
        this.checkout = tests.checkout();
        this.base = tests.branch().base();
        this.now = tests.branch().now();
        this.options = tests.options();
        this.findings = findings;
        this.unmatchedLimits = options.checks().limits();
        for (String limit : options.checks().limits()) {
            limits.add(ScopedLimit.parse(limit));
        }
    }

    /**
     * Measures the tests, then the scenarios, and the benchmarks last. The working tree comes first, because its build shows
     * what there is to measure, and which JDK and libraries cached counts must match.
     *
     * @param setupHelp a command that explains how to write a first scenario
     * @throws LaunchException if a side cannot be built or measured at all, or if there is nothing to measure
     * @throws ConfigurationException if a {@code postage.yaml} is invalid
     * @throws LimitException if a limit matches nothing, or cannot apply to ordinary tests
     */
    Result compare(SideMeter meter, String setupHelp)
            throws LaunchException, ConfigurationException, LimitException, InterruptedException {
        try {
            try {
                return measure(meter, setupHelp);
            } catch (LaunchException unmeasured) {
                boolean red = tests.own().filter(build -> !build.passed()).isPresent();
                if (red || findings.hasReports()) {
                    throw unmeasured;
                }
                findings.setTests(new ReadComparison(checkout, base, now, options)
                        .inPlaceOfTests(unmeasured)
                        .orElseThrow(() -> unmeasured));
                return findings.report();
            }
        } catch (IOException | UncheckedIOException | DocumentException e) {
            throw new LaunchException("a file of the build cannot be read: " + e.getMessage());
        }
    }

    private Result measure(SideMeter meter, String setupHelp)
            throws LaunchException, ConfigurationException, LimitException, IOException, DocumentException,
                    InterruptedException {
        if (options.subject() != Subject.SCENARIOS_OR_TESTS || !hasScenarios(furtherParts())) {
            suites = Optional.of(new WorkingTreeCount(tests).count())
                    .filter(counted -> !counted.suites().suites().isEmpty()
                            || options.shard().isPresent());
        }
        List<String> further = options.goesBeyondTests() ? furtherParts() : List.of();
        findings.expect(
                Stream.concat(suites.map(_ -> TESTS).stream(), further.stream()).toList());
        if (suites.isPresent()) {
            compareTests(suites.get(), further);
        }
        if (suites.isEmpty() && !further.isEmpty() && !options.checks().hot().isEmpty()) {
            throw new LimitException("--hot applies to ordinary tests, but none were compared. Add --tests");
        }
        if (suites.isEmpty() && !further.isEmpty()) {
            HotMethodSelection.noteWithoutTests(checkout.repository(), now).ifPresent(findings::warn);
        }
        if (!further.isEmpty()) {
            compareFurther(meter, further);
        }
        requireReports(setupHelp);
        SuiteComparisonNotes.outsideTheBuild(checkout.changedElsewhere(base, now))
                .ifPresent(findings::warn);
        return findings.report();
    }

    /** Settles a report on what a shard has found so far. */
    Result settleShard(Draft report, ShardResult.Request request) {
        return Shards.settle(
                report,
                options.shard().orElseThrow(),
                request,
                methods.map(MethodComparison::forMerging).orElse(List.of()),
                Shards.gaps(
                        unmatchedLimits,
                        findings.tests().modules(),
                        suites.map(WorkingTreeCount.Counted::suites),
                        baseSuites));
    }

    /** What the working tree has besides ordinary tests, in the order in which it is measured. */
    private List<String> furtherParts() throws LaunchException, IOException, InterruptedException {
        List<BuiltModule> modules = checkout.modules(now);
        List<String> parts = new ArrayList<>();
        if (modules.stream().anyMatch(ProjectScenarios::existIn)) {
            parts.add(SCENARIOS);
        }
        if (!ProjectCostTests.find(modules).isEmpty()) {
            parts.add(COST_TESTS);
        }
        if (!ModuleBenchmarks.mayExistIn(modules).isEmpty()
                || modules.stream().anyMatch(ModuleBenchmarks::areListedIn)) {
            parts.add(BENCHMARKS);
        }
        return parts;
    }

    private static boolean hasScenarios(List<String> parts) {
        return parts.contains(SCENARIOS) || parts.contains(COST_TESTS);
    }

    private void compareTests(WorkingTreeCount.Counted counted, List<String> further)
            throws LaunchException, LimitException, IOException, InterruptedException {
        unmatchedLimits = counted.suites().unmatched(options.checks().limits());
        if (!unmatchedLimits.isEmpty() && further.isEmpty() && options.shard().isEmpty()) {
            throw new LimitException(
                    unmatchedLimits.getFirst(),
                    "matches no test. Use a pattern for package.Class.method or an endpoint");
        }
        TestComparison.Compared result = tests.compare(counted);
        findings.setTests(result.findings());
        List<BuiltModule> unchecked = new UncheckedSupport(
                        tests,
                        counted.suites(),
                        result,
                        new ChangedMethodChecks(result.findings().merged()).unchecked())
                .modules();
        if (!unchecked.isEmpty() && !hasFailed()) {
            result = compareWithMainCode(unchecked);
        }
        methods = Optional.of(result.methods());
        baseSuites = Optional.of(result.base());
        finish(TESTS);
    }

    /**
     * Replaces the first comparison with one that counts these modules too. It cannot come first, because the cost of
     * a module that does only support tests would hide growth in the main code.
     */
    private TestComparison.Compared compareWithMainCode(List<BuiltModule> modules)
            throws LaunchException, LimitException, IOException, InterruptedException {
        checkout.supportModules().countAsMainCode(modules);
        findings.setTests(TestFindings.NONE);
        suites = Optional.of(new WorkingTreeCount(tests).count());
        TestComparison.Compared result = tests.compare(suites.get());
        findings.setTests(result.findings());
        findings.add(new Note(Note.Topic.OTHER, UncheckedSupport.note(modules), /* inBackground= */ !hasFailed()));
        return result;
    }

    private boolean hasFailed() {
        ExitCode soFar = findings.report().outcome();
        return soFar == ExitCode.LIMIT_BREACHED || soFar == ExitCode.FAILED;
    }

    private void compareFurther(SideMeter meter, List<String> parts)
            throws LaunchException, ConfigurationException, IOException, DocumentException, InterruptedException {
        if (methods.isEmpty()) {
            methods = Optional.of(
                    new MethodComparison(BuiltCode.of(checkout.mainCode(base)).editsIn(checkout.mainCode(now))));
        }
        if (parts.contains(SCENARIOS)) {
            new ProjectScenarios(checkout, base, now, limits, methods.get(), findings).compare(meter);
            finish(SCENARIOS);
        }
        Set<String> costTests = parts.contains(COST_TESTS) ? compareCostTests(methods.get()) : Set.of();
        if (parts.contains(BENCHMARKS)) {
            // scenarios and cost tests need more of a build than its classes
            if (suites.isPresent() && !hasScenarios(parts)) {
                new BenchmarkClasses(checkout, tests.cache(), suites.get().suites()).share(base, now);
            }
            long effort = suites.map(WorkingTreeCount.Counted::effort).orElse(0L)
                    * options.shard().map(Shard::count).orElse(1);
            new ProjectBenchmarks(checkout, base, now, limits, methods.get(), findings)
                    .compare(meter, options.allBenchmarks() ? OptionalLong.empty() : OptionalLong.of(effort));
            finish(BENCHMARKS);
        }
        requireMatchedLimits(costTests);
    }

    /** Returns the names of the cost tests. */
    private Set<String> compareCostTests(MethodComparison changed)
            throws LaunchException, IOException, DocumentException, InterruptedException {
        ProjectCostTests costTests =
                new ProjectCostTests(base.name(), tests.folder().resolve("tests"));
        costTests.measureBase(checkout, base);
        Set<String> names = new HashSet<>();
        costTests.compare(checkout, now).forEach((label, report) -> {
            findings.put(label, new AdviceFilter(changed::isNew).applyTo(Draft.of(report)));
            report.scenarios().forEach(entry -> names.add(entry.name()));
        });
        costTests.notes().forEach(findings::warn);
        finish(COST_TESTS);
        return names;
    }

    private void requireMatchedLimits(Set<String> costTests) throws LaunchException {
        List<String> names = findings.scenarios().stream()
                .filter(name -> !costTests.contains(name))
                .toList();
        unmatchedLimits = unmatchedLimits.stream()
                .filter(limit ->
                        limits.get(options.checks().limits().indexOf(limit)).fitsNone(names))
                .toList();
        if (!unmatchedLimits.isEmpty() && options.shard().isEmpty()) {
            throw new LaunchException("a --limit matches no scenario of a postage.yaml. The scenarios are "
                    + String.join(", ", names) + "; cost tests set their limits in @MessageCost");
        }
    }

    private void requireReports(String setupHelp) throws LaunchException {
        if (!findings.hasReports() && options.shard().isEmpty()) {
            throw new LaunchException(
                    findings.warnings().isEmpty()
                            ? "there is nothing to measure: the build ran no tests. If they need a profile, goal or task, put it after '--'."
                                    + " To write a first scenario, see: " + setupHelp
                            : "nothing was measured. " + (suites.isEmpty() ? "The build ran no tests. " : "")
                                    + String.join(" ", findings.warnings()));
        }
    }

    private void finish(String part) throws LaunchException, IOException, InterruptedException {
        JarChanges changes = new JarChanges(jars(base), jars(now));
        List<BuiltModule> modules = checkout.modules(now);
        findings.finish(
                part,
                Differences.of(
                                changes.list(artifact -> modules.stream()
                                        .anyMatch(module ->
                                                module.classPaths().declared().contains(artifact))),
                                Stream.concat(changes.notes().stream(), checkout.notes().stream())
                                        .toList())
                        .withFindings(
                                methods.map(all -> all.result(modules, options)).orElse(List.of())));
    }

    private List<Jar> jars(Commit commit) {
        return tests.cached().libraries(commit).values().stream()
                .flatMap(List::stream)
                .distinct()
                .toList();
    }
}
