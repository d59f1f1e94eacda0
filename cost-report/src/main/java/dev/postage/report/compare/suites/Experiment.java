package dev.postage.report.compare.suites;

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
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the {@link Runs} that rules ask for, with fixed seeds. Not thread-safe. */
final class Experiment {
    /** A test that both build tools can select by its name. */
    private static final Pattern SELECTABLE = Pattern.compile("([\\w.$]+)\\.([\\w ]+)");

    private final SuiteCounter base;
    private final SuiteCounter now;
    private final SuiteComparison comparison;
    private final Map<String, OldTests> oldTests;
    private final Set<String> ported = new HashSet<>();
    private Optional<SuiteCounter> oldTestsOnNewCode = Optional.empty();
    private Optional<SuiteCounter> newTestsOnOldCode = Optional.empty();

    Experiment(SuiteCounter base, SuiteCounter now, Inquiry inquiry) {
        this.base = seeded(base);
        this.now = seeded(now);
        this.comparison = inquiry.comparison();
        this.oldTests = inquiry.oldTests();
    }

    private static SuiteCounter seeded(SuiteCounter side) {
        return new SuiteCounter(side.builds(), side.commit(), side.agent().with("seeds=fixed"));
    }

    Runs.Counted make(Runs runs) throws InterruptedException {
        try {
            return switch (runs.tests()) {
                case OWN -> {
                    Map<String, SuiteCost> later = onNewCode(now, runs);
                    yield counted(hasNoRows(later) ? Map.of() : onOldCode(base, runs), later);
                }
                case OLD -> runOldTests(runs);
                case OLD_ON_NEW_CODE -> counted(Map.of(), onNewCode(oldTestsOnNewCode(), runs));
                case NEW -> {
                    Map<String, SuiteCost> earlier = onOldCode(newTestsOnOldCode(), runs);
                    yield counted(earlier, hasNoRows(earlier) ? Map.of() : onNewCode(now, runs));
                }
            };
        } catch (LaunchException | IOException e) {
            return new Runs.Counted(
                    Map.of(),
                    Map.of(),
                    Set.copyOf(ported),
                    Optional.of(e.getMessage().replace('\n', ' ')));
        }
    }

    private Runs.Counted counted(Map<String, SuiteCost> earlier, Map<String, SuiteCost> later) {
        return new Runs.Counted(earlier, later, Set.copyOf(ported), Optional.empty());
    }

    /**
     * The base skips the tests that do not get through on the new code, whose work would otherwise move to others on
     * that side alone.
     */
    private Runs.Counted runOldTests(Runs wanted) throws LaunchException, IOException, InterruptedException {
        Runs runs = wanted.without(oldTestsOf(wanted).flatMap(old -> old.gone().stream()));
        // the new side needs the base's classes, and one run of the build tool can compile and test them
        Optional<Map<String, SuiteCost>> early =
                base.builds().isBuilt(base.commit()) ? Optional.empty() : Optional.of(onOldCode(base, runs));
        Map<String, SuiteCost> later = onNewCode(oldTestsOnNewCode(), wanted);
        Set<String> finished =
                later.values().stream().flatMap(Experiment::testsOf).collect(Collectors.toSet());
        if (hasNoRows(later)
                || (early.isPresent()
                        && early.get().values().stream()
                                .flatMap(Experiment::testsOf)
                                .allMatch(finished::contains))) {
            return counted(early.orElse(Map.of()), later);
        }
        Stream<String> lost = oldTestsOf(runs)
                .flatMap(old -> old.kept().stream())
                .filter(test -> !finished.contains(test))
                .filter(test -> runs.classes().isEmpty()
                        || runs.classes().stream()
                                .anyMatch(name -> test.startsWith(name + ".") || test.startsWith(name + "$")));
        return counted(onOldCode(base, runs.without(lost)), later);
    }

    private Stream<OldTests> oldTestsOf(Runs runs) {
        return runs.modules().stream().map(module -> oldTests.get(module.module()));
    }

    private SuiteCounter oldTestsOnNewCode() throws LaunchException, IOException, InterruptedException {
        if (oldTestsOnNewCode.isEmpty()) {
            Builds builds = now.builds();
            Commit commit = builds.withTestsOf(base.commit(), now.commit());
            OldTests all = OldTests.all(oldTests.values());
            for (BuiltModule module : builds.build(commit)) {
                OldTests own = oldTests.getOrDefault(module.name(), all);
                boolean tested = oldTests.containsKey(module.name());
                ported.addAll(own.port(module, tested, comparison.before(), comparison.edits(), comparison.now()));
            }
            oldTestsOnNewCode = Optional.of(new SuiteCounter(builds, commit, now.agent()));
        }
        return oldTestsOnNewCode.get();
    }

    private SuiteCounter newTestsOnOldCode() throws LaunchException, IOException, InterruptedException {
        if (newTestsOnOldCode.isEmpty()) {
            Commit commit = base.builds().withTestsOf(now.commit(), base.commit());
            newTestsOnOldCode = Optional.of(new SuiteCounter(base.builds(), commit, base.agent()));
        }
        return newTestsOnOldCode.get();
    }

    private Map<String, SuiteCost> onOldCode(SuiteCounter side, Runs runs)
            throws LaunchException, IOException, InterruptedException {
        return count(side, runs, ModuleVerdict::origin);
    }

    private Map<String, SuiteCost> onNewCode(SuiteCounter side, Runs runs)
            throws LaunchException, IOException, InterruptedException {
        Map<String, SuiteCost> suites = count(side, runs, ModuleVerdict::module);
        suites.replaceAll((module, suite) -> comparison.inlinedIn(module, suite).addTo(suite));
        return suites;
    }

    private Map<String, SuiteCost> count(SuiteCounter side, Runs runs, Function<ModuleVerdict, String> name)
            throws LaunchException, IOException, InterruptedException {
        CountedSuites first = comparison.now();
        List<String> names = runs.modules().stream().map(name).distinct().toList();
        // all commits are built in the same folder, so only a module that is gone needs the base to say where it is
        List<BuiltModule> known = first.build().folders(names).size() == names.size()
                ? first.build().modules()
                : side.builds().build(side.commit());
        Map<String, SuiteCost> suites = new HashMap<>(side.recount(
                runs.why(),
                known.stream()
                        .filter(module -> names.contains(module.name()))
                        .map(BuiltModule::folder)
                        .toList(),
                runs.classes(),
                runs.excluded().stream()
                        .map(SELECTABLE::matcher)
                        .filter(Matcher::matches)
                        .map(test -> test.group(1) + "#" + test.group(2))
                        .toList(),
                /* longTimeouts= */ !first.tests().recounted().isEmpty()));
        suites.values().removeIf(suite -> !suite.isComplete());
        return suites;
    }

    private static boolean hasNoRows(Map<String, SuiteCost> run) {
        return run.values().stream().allMatch(suite -> suite.tests().isEmpty());
    }

    /** The tests that have a row, as {@code package.Class.method}. */
    static Stream<String> testsOf(SuiteCost suite) {
        return suite.tests().stream()
                .filter(row -> row.row().kind() == RowKind.TEST)
                .map(row -> TestCost.withoutDynamicName(TestCost.nameOf(row.method())));
    }
}
