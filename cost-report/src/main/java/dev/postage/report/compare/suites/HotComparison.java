package dev.postage.report.compare.suites;

import dev.postage.report.compare.sides.Findings;
import dev.postage.report.compare.suites.HotSamples.Place;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.hot.JudgedSample;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Compares what the hot methods cost in all modules, and has the {@link Experiment} confirm their growth. For one use
 * on one thread.
 */
final class HotComparison {
    private final SuiteComparison comparison;
    private final List<ModuleVerdict> modules;
    private final Experiment experiment;
    private final HotSamples reader;
    private final Map<Place, JudgedSample> samples = new LinkedHashMap<>();

    /** The samples that fail, and have not been counted again. */
    private final Set<Place> open = new LinkedHashSet<>();

    private Optional<String> problem = Optional.empty();

    /** @param modules the verdicts on the first runs */
    HotComparison(SuiteComparison comparison, List<ModuleVerdict> modules, Experiment experiment) {
        this.comparison = comparison;
        this.modules = modules;
        this.experiment = experiment;
        this.reader = new HotSamples(comparison);
    }

    /**
     * Adds the hot methods to the findings.
     *
     * @param recounts the runs that other questions have needed, which may answer these too
     * @param mayRun false if no further run could change the exit code
     */
    void settle(OldVersions old, List<Experiment.Result> recounts, boolean mayRun, Findings findings)
            throws IOException, LimitException, InterruptedException {
        for (ModuleVerdict module : modules) {
            addRows(module, old);
            addBackground(module, mayRun);
        }
        samples.keySet().stream().filter(place -> samples.get(place).fails()).forEach(open::add);
        for (Experiment.Result run : recounts) {
            answer(run, /* whole= */ false);
        }
        if (mayRun) {
            countAgain(/* whole= */ false);
            countAgain(/* whole= */ true);
        }
        if (!open.isEmpty()) {
            findings.notes()
                    .add("A hot method could not be counted again at both commits, so chance was not ruled out."
                            + problem.map(reason -> " The reason: " + reason).orElse(""));
        }
        findings.hotMethods().addAll(new HotSummary(comparison, samples).methods());
    }

    private void addRows(ModuleVerdict module, OldVersions old) {
        samples.putAll(reader.inRows(module, module, Predicate.not(old.decidedIn(module.module())::contains)));
        OldVersions.Trial trial = old.trials().get(module.module());
        if (trial != null) {
            samples.putAll(reader.inRows(trial.old(), module, trial.replaced()::containsKey));
        }
    }

    /** Any test may feed those threads, so the base's must run if today's differ. */
    private void addBackground(ModuleVerdict module, boolean mayRun) throws InterruptedException {
        SavedMethodCosts base = comparison.before().methodCosts();
        if (!module.verdict().isCompared()) {
            return;
        }
        if (hasSameTests(module)) {
            samples.putAll(reader.inBackground(module, base, module.verdict().cost()));
        } else if (mayRun
                && comparison
                        .hot()
                        .areAffectedIn(
                                base.backgroundOf(module.origin(), comparison.edits())
                                        .keySet(),
                                comparison.edits())
                && experiment.hasOldTests(module)) {
            try {
                experiment
                        .runOnNewCode(new Experiment.Tests(List.of(module), Set.of(), Set.of()))
                        .values()
                        .forEach(later -> samples.putAll(reader.inBackground(module, base, later)));
            } catch (LaunchException | IOException e) {
                problem = Optional.of(e.getMessage().replace('\n', ' '));
            }
        }
    }

    private boolean hasSameTests(ModuleVerdict module) {
        return module.unsharedTests(comparison.before()).isEmpty();
    }

    /** @param whole false for only the classes of the open rows */
    private void countAgain(boolean whole) throws LimitException, InterruptedException {
        List<Place> due = open.stream()
                .filter(place -> whole || classOf(place).isPresent())
                .toList();
        List<ModuleVerdict> asked = modules.stream()
                .filter(module -> due.stream().anyMatch(place -> place.module().equals(module.module())))
                .toList();
        if (asked.isEmpty() || (!whole && due.size() < open.size())) {
            return;
        }
        Set<String> classes = ReportedTest.classesOf(due.stream()
                .filter(any -> !whole)
                .flatMap(place -> classOf(place).stream())
                .toList());
        try {
            answer(run(new Experiment.Tests(asked, classes, Set.of())), whole);
        } catch (LaunchException | IOException e) {
            problem = Optional.of(e.getMessage().replace('\n', ' '));
        }
    }

    private Optional<ReportedTest> classOf(Place place) {
        return samples.get(place)
                .sample()
                .row()
                .map(JudgedTest::cost)
                .filter(row -> !row.row().isRequest())
                .map(row -> new ReportedTest("", row.method().className(), ""));
    }

    private Experiment.Result run(Experiment.Tests tests) throws LaunchException, IOException, InterruptedException {
        boolean differ = !tests.modules().stream().allMatch(this::hasSameTests);
        return differ && tests.modules().stream().allMatch(experiment::hasOldTests)
                ? experiment.runOldTests(tests)
                : experiment.runInPlace(tests.without(tests.modules().stream()
                        .flatMap(module -> module.unsharedTests(comparison.before()).stream())));
    }

    /** @param whole whether all tests ran. Some of them can confirm growth, but others may be what prepares it */
    private void answer(Experiment.Result run, boolean whole) throws IOException, LimitException {
        for (ModuleVerdict module : modules) {
            SuiteCost earlier = run.earlier().get(module.origin());
            SuiteCost later = run.later().get(module.module());
            if (earlier != null
                    && later != null
                    && open.stream().anyMatch(place -> place.module().equals(module.module()))) {
                secondSamples(module, earlier, later, whole).forEach((place, second) -> {
                    if (open.contains(place) && reachesCause(later, second, samples.get(place))) {
                        JudgedSample settled = samples.get(place).after(second);
                        if (whole || settled.broken().equals(samples.get(place).broken())) {
                            samples.put(place, settled);
                            open.remove(place);
                        }
                    }
                });
            }
        }
    }

    private Map<Place, JudgedSample> secondSamples(
            ModuleVerdict first, SuiteCost earlier, SuiteCost later, boolean whole) throws IOException, LimitException {
        Map<String, SuiteCost> byEitherName = new HashMap<>(Map.of(first.module(), earlier));
        byEitherName.put(first.origin(), earlier);
        SavedSuites base = comparison.before().recounted(byEitherName);
        Set<String> sameSource = new HashSet<>(first.judge().commit().sameSource());
        sameSource.addAll(experiment.ported());
        ModuleVerdict second =
                ModuleVerdict.of(first.module(), comparison.judgeOf(first.module(), base, later, sameSource));
        Map<Place, JudgedSample> found = reader.inRows(second, first, any -> true);
        if (whole) {
            found.putAll(reader.inBackground(first, base.methodCosts(), later));
        }
        return found;
    }

    /** Another row may have taken its work over. If none has, the first run has left something that spares it. */
    private static boolean reachesCause(SuiteCost run, JudgedSample second, JudgedSample first) {
        return first.cause()
                .filter(cause -> cause.measured() && !cause.change().kind().isFile())
                .map(cause -> cause.change().key())
                .map(method -> second.sample().later().containsKey(SourceNames.stable(method))
                        || run.code().executed().containsKey(method))
                .orElse(true);
    }
}
