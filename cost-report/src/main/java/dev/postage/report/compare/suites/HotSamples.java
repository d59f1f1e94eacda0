package dev.postage.report.compare.suites;

import dev.postage.report.code.directives.HotPath;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.change.SuiteChanges;
import dev.postage.report.verdict.hot.HotSample;
import dev.postage.report.verdict.hot.JudgedSample;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Takes the costs of the hot methods out of a module's runs at both commits, and judges them.
 *
 * @param first the module's first run, whose names the places have
 */
record HotSamples(SuiteComparison comparison, ModuleVerdict first) {

    /**
     * Where a hot method ran.
     *
     * @param row today's {@linkplain BaseCommit#nameOf name}; empty for background threads
     */
    record Place(MethodKey method, String row) {
        boolean isBackground() {
            return row.isEmpty();
        }
    }

    HotQuestion aboutRows(ModuleVerdict run, Predicate<MethodKey> rows, boolean ofOldTests) {
        return new HotQuestion(this, run, ofOldTests, inRows(run, rows), Set.of());
    }

    HotQuestion aboutBackground(SuiteCost later, boolean ofOldTests) {
        return new HotQuestion(
                this, first, ofOldTests, inBackground(comparison.before().methodCosts(), later), Set.of());
    }

    /** The samples of a second run. */
    Map<Place, JudgedSample> in(Recount.Answer answer) throws IOException, LimitException {
        Map<Place, JudgedSample> found = inRows(judged(answer.counted()), _ -> true);
        if (answer.whole()) {
            found.putAll(inBackground(SavedMethodCosts.of(answer.counted().earlier()), answer.later()));
        }
        return found;
    }

    /** The verdict on a second run of the module at both commits. */
    ModuleVerdict judged(Runs.Counted counted) throws IOException, LimitException {
        SuiteCost earlier = counted.earlier().get(first.origin());
        SuiteCost later = counted.later().get(first.module());
        Map<String, SuiteCost> byEitherName = new HashMap<>(Map.of(first.module(), earlier));
        byEitherName.put(first.origin(), earlier);
        SavedSuites base = comparison.before().recounted(byEitherName);
        Set<String> sameSource = new HashSet<>(first.judge().commit().sameSource());
        sameSource.addAll(counted.ported());
        return ModuleVerdict.of(first.module(), comparison.judgeOf(first.module(), base, later, sameSource));
    }

    /** The samples in those rows of a run that did the same work on both sides. */
    private Map<Place, JudgedSample> inRows(ModuleVerdict run, Predicate<MethodKey> rows) {
        Map<Place, JudgedSample> samples = new LinkedHashMap<>();
        Supplier<SuiteChanges> changes = changesIn(run);
        for (JudgedTest row : run.verdict().tests()) {
            TestCost cost = row.cost();
            LongFunction<Map<MethodKey, Counts>> earlier =
                    run.judge().commit().rows().get(BaseCommit.nameOf(cost));
            if (earlier != null && rows.test(cost.method()) && doesSameWork(row, run)) {
                Map<MethodKey, MethodCost> later = costsIn(cost);
                String name = first.judge().base().newName().apply(BaseCommit.nameOf(cost));
                for (HotPath path : pathsAmong(later)) {
                    add(
                            new HotSample(path, Optional.of(row), earlier.apply(row.runsBefore()), later),
                            name,
                            changes,
                            samples);
                }
            }
        }
        return samples;
    }

    static boolean doesSameWork(JudgedTest row, ModuleVerdict run) {
        return run.verdict().coverage().doesSameWork(row) && (!row.isTest() || row.ranAsOften());
    }

    /** The samples from the background threads of a module. The same tests must have fed those threads in both runs. */
    private Map<Place, JudgedSample> inBackground(SavedMethodCosts earlier, SuiteCost later) {
        Map<Place, JudgedSample> samples = new LinkedHashMap<>();
        Map<MethodKey, MethodCost> costs = MethodCost.byMethod(later.beyondRows().background().stream(), this::matters);
        Supplier<SuiteChanges> changes = changesIn(first);
        for (HotPath path : pathsAmong(costs)) {
            Map<MethodKey, Counts> before = earlier.backgroundOf(first.origin(), comparison.edits());
            add(new HotSample(path, Optional.empty(), before, costs), "", changes, samples);
        }
        return samples;
    }

    private void add(HotSample sample, String row, Supplier<SuiteChanges> changes, Map<Place, JudgedSample> to) {
        if (sample.diff().ranOnBothSides()) {
            to.put(
                    new Place(sample.path().method(), row),
                    JudgedSample.of(
                            sample,
                            comparison.edits(),
                            changes,
                            comparison.terms().strict()));
        }
    }

    private List<HotPath> pathsAmong(Map<MethodKey, MethodCost> costs) {
        return comparison.change().hot().all().stream()
                .filter(path -> costs.containsKey(path.method()))
                .toList();
    }

    /** Comparing the code takes a while, and most runs have no growth to explain. */
    private static Supplier<SuiteChanges> changesIn(ModuleVerdict run) {
        Map<String, SuiteChanges> once = new HashMap<>();
        return () -> once.computeIfAbsent(run.module(), _ -> run.changes());
    }

    private Map<MethodKey, MethodCost> costsIn(TestCost row) {
        Map<MethodKey, MethodCost> costs = row.costsOf(this::matters);
        SavedMethodCosts.libraries(row)
                .forEach(jar -> costs.merge(MethodCost.keyOf(jar), MethodCost.of(jar), MethodCost::plus));
        return costs;
    }

    private boolean matters(MethodKey method) {
        return comparison.edits().methods().containsKey(method)
                || comparison.change().hot().all().stream()
                        .anyMatch(path -> path.method().equals(method));
    }
}
