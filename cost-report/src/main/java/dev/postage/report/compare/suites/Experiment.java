package dev.postage.report.compare.suites;

import dev.postage.report.code.changes.Edits;
import dev.postage.report.compare.builds.Builds;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs some tests of the base on either version of the main code, with fixed seeds. Every run after the first of each
 * commit goes through it. Not thread-safe.
 */
final class Experiment {
    /** A test that both build tools can select by its name. */
    private static final Pattern SELECTABLE = Pattern.compile("([\\w.$]+)\\.([\\w ]+)");

    private final SuiteCounter base;
    private final SuiteCounter now;
    private final SuiteComparison comparison;
    private final SavedSuites before;
    private final CountedSuites first;
    private final Edits edits;
    private final Map<String, Optional<OldTests>> oldTests = new HashMap<>();
    private final List<ModuleVerdict> modules;
    private final Set<String> ported = new HashSet<>();
    private Optional<SuiteCounter> mixed = Optional.empty();

    /**
     * The tests to run.
     *
     * @param why as in {@link Builds#run}
     * @param classes empty for all
     * @param excluded as {@code package.Class.method}; a build tool that cannot skip one runs it
     */
    record Tests(String why, List<ModuleVerdict> modules, Set<String> classes, Set<String> excluded) {
        Tests without(Stream<String> more) {
            return new Tests(
                    why,
                    modules,
                    classes,
                    Stream.concat(excluded.stream(), more).collect(Collectors.toCollection(TreeSet::new)));
        }
    }

    /** The costs of the tests that finished on each side, by the name that their module has there. */
    record BothSides(Map<String, SuiteCost> earlier, Map<String, SuiteCost> later) {}

    /** @param modules the verdicts on the working tree's first run */
    Experiment(SuiteCounter base, SuiteCounter now, SuiteComparison comparison, List<ModuleVerdict> modules) {
        this.base = seeded(base);
        this.now = seeded(now);
        this.comparison = comparison;
        this.before = comparison.before();
        this.first = comparison.now();
        this.edits = comparison.edits();
        this.modules = modules;
    }

    private static SuiteCounter seeded(SuiteCounter side) {
        return new SuiteCounter(side.builds(), side.commit(), side.agent().with("seeds=fixed"));
    }

    /** Whether the base's class files of a module's tests may run on the new code. */
    boolean hasOldTests(ModuleVerdict module) {
        return oldTestsOf(module).isPresent();
    }

    private Optional<OldTests> oldTestsOf(ModuleVerdict module) {
        String name = module.module();
        return oldTests.computeIfAbsent(
                name,
                _ -> name.equals(module.origin()) && before.baselines().containsKey(name)
                        ? OldTests.of(name, module.judge().base(), before, first)
                        : Optional.empty());
    }

    /** The test classes of the base that were edited to run on the new code, and do the same work all the same. */
    Set<String> ported() {
        return ported;
    }

    /** Runs tests on both sides, each with its own class files. That needs no copy, but they must be the same tests. */
    BothSides runInPlace(Tests tests) throws LaunchException, IOException, InterruptedException {
        Map<String, SuiteCost> later = count(now, tests, ModuleVerdict::module);
        return new BothSides(hasNoRows(later) ? Map.of() : count(base, tests, ModuleVerdict::origin), later);
    }

    /**
     * Runs the base's class files on both sides, in modules that {@link #hasOldTests}. The base skips the tests that do
     * not get through on the new code, whose work would otherwise move to others on that side alone.
     */
    BothSides runOldTests(Tests wanted) throws LaunchException, IOException, InterruptedException {
        Tests tests = wanted.without(oldTestsOf(wanted).flatMap(old -> old.gone().stream()));
        // the new side needs the base's classes, and one run of the build tool can compile and test them
        Optional<Map<String, SuiteCost>> early = base.builds().isBuilt(base.commit())
                ? Optional.empty()
                : Optional.of(count(base, tests, ModuleVerdict::origin));
        Map<String, SuiteCost> later = runOnNewCode(tests);
        Set<String> finished =
                later.values().stream().flatMap(Experiment::testsOf).collect(Collectors.toSet());
        if (hasNoRows(later)
                || (early.isPresent()
                        && early.get().values().stream()
                                .flatMap(Experiment::testsOf)
                                .allMatch(finished::contains))) {
            return new BothSides(early.orElse(Map.of()), later);
        }
        Stream<String> lost = oldTestsOf(tests)
                .flatMap(old -> old.kept().stream())
                .filter(test -> !finished.contains(test))
                .filter(test -> tests.classes().isEmpty()
                        || tests.classes().stream()
                                .anyMatch(name -> test.startsWith(name + ".") || test.startsWith(name + "$")));
        return new BothSides(count(base, tests.without(lost), ModuleVerdict::origin), later);
    }

    /** Runs the base's class files on the new code alone. */
    Map<String, SuiteCost> runOnNewCode(Tests tests) throws LaunchException, IOException, InterruptedException {
        if (mixed.isEmpty()) {
            mixed = Optional.of(mix());
        }
        return count(
                mixed.get(), new Tests(tests.why(), tests.modules(), tests.classes(), Set.of()), ModuleVerdict::module);
    }

    private SuiteCounter mix() throws LaunchException, IOException, InterruptedException {
        Builds builds = now.builds();
        Commit commit = builds.withTestsOf(base.commit(), now.commit());
        OldTests all = OldTests.all(
                modules.stream().flatMap(module -> oldTestsOf(module).stream()).toList());
        for (BuiltModule module : builds.build(commit)) {
            Optional<OldTests> own = oldTests.getOrDefault(module.name(), Optional.empty());
            ported.addAll(own.orElse(all).port(module, own.isPresent(), before, edits, first));
        }
        return new SuiteCounter(builds, commit, now.agent());
    }

    private Stream<OldTests> oldTestsOf(Tests tests) {
        return tests.modules().stream().map(module -> oldTestsOf(module).orElseThrow());
    }

    private Map<String, SuiteCost> count(SuiteCounter side, Tests tests, Function<ModuleVerdict, String> name)
            throws LaunchException, IOException, InterruptedException {
        List<String> names = tests.modules().stream().map(name).distinct().toList();
        // all commits are built in the same folder, so only a module that is gone needs the base to say where it is
        List<BuiltModule> known = first.build().folders(names).size() == names.size()
                ? first.build().modules()
                : side.builds().build(side.commit());
        Map<String, SuiteCost> suites = new HashMap<>(side.recount(
                tests.why(),
                known.stream()
                        .filter(module -> names.contains(module.name()))
                        .map(BuiltModule::folder)
                        .toList(),
                tests.classes(),
                tests.excluded().stream()
                        .map(SELECTABLE::matcher)
                        .filter(Matcher::matches)
                        .map(test -> test.group(1) + "#" + test.group(2))
                        .toList(),
                /* longTimeouts= */ !first.tests().recounted().isEmpty()));
        suites.values().removeIf(suite -> !suite.isComplete());
        if (!side.equals(base)) {
            suites.replaceAll(
                    (module, suite) -> comparison.inlinedIn(module, suite).addTo(suite));
        }
        return suites;
    }

    /** A run with tests that the first runs did not have says nothing about them. */
    boolean hasNoOtherTests(String module, SuiteCost run) {
        Set<String> known = Stream.concat(
                        before.baselines().get(module).testNames().values().stream()
                                .map(TestCost::withoutDynamicName),
                        testsOf(first.suites().get(module)))
                .collect(Collectors.toSet());
        return testsOf(run)
                .allMatch(row -> known.contains(row)
                        || Stream.concat(
                                        before.tests().ran().stream(),
                                        first.tests().outcomes().ran())
                                .anyMatch(test -> test.includes(module, row)));
    }

    private static boolean hasNoRows(Map<String, SuiteCost> run) {
        return run.values().stream().allMatch(suite -> suite.tests().isEmpty());
    }

    private static Stream<String> testsOf(SuiteCost suite) {
        return suite.tests().stream()
                .filter(row -> row.row().kind() == RowKind.TEST)
                .map(row -> TestCost.withoutDynamicName(TestCost.nameOf(row.method())));
    }
}
