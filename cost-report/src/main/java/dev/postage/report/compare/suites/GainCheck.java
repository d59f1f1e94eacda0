package dev.postage.report.compare.suites;

import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Rules out noise before a report calls a method cheaper. Only the test in which it saves most is counted again. */
record GainCheck(SuiteComparison comparison, Experiment experiment, List<ModuleVerdict> first, OldVersions old) {
    /** By how much the saving may differ in the second run. */
    private static final int TOLERANCE_PERCENT = 10;

    private record Saving(MethodKey method, ModuleVerdict run, TestCost row, long instructions) {}

    /** The costs in the tests, with the methods whose gain has repeated as the confirmed ones. */
    MethodWorkload applyTo(MethodWorkload work) throws LimitException, InterruptedException {
        List<Saving> savings = work.comparedAfter().keySet().stream()
                .filter(work::looksCheaper)
                .flatMap(method -> largestSaving(method).stream())
                .toList();
        Set<MethodKey> confirmed = savings.isEmpty() ? Set.of() : repeated(savings);
        return new MethodWorkload(
                work.name(),
                work.comparedBefore(),
                work.comparedAfter(),
                work.totalAfter(),
                work.totalBefore(),
                confirmed);
    }

    private Optional<Saving> largestSaving(MethodKey method) {
        return Stream.concat(first.stream(), old.trials().values().stream().map(OldVersions.Trial::old))
                .flatMap(run -> savingsIn(run, method))
                .max(Comparator.comparingLong(Saving::instructions));
    }

    private static Stream<Saving> savingsIn(ModuleVerdict run, MethodKey method) {
        List<Saving> savings = new ArrayList<>();
        for (JudgedTest row : run.verdict().tests()) {
            MethodCost now = row.cost().costsOf(method::equals).get(method);
            if (now != null && HotSamples.doesSameWork(row, run)) {
                long before = run.judge().commit().instructionsOf(method, row.cost());
                savings.add(
                        new Saving(method, run, row.cost(), before - now.total().instructions()));
            }
        }
        return savings.stream();
    }

    private Set<MethodKey> repeated(List<Saving> savings) throws LimitException, InterruptedException {
        List<ModuleVerdict> runs = savings.stream().map(Saving::run).toList();
        Set<String> classes =
                Recount.classesOf(savings.stream().map(Saving::row).toList());
        Experiment.Tests tests = new Experiment.Tests("to confirm a lower cost", runs, classes, Set.of());
        Set<MethodKey> repeated = new HashSet<>();
        try {
            boolean oldTests = !old.trials().isEmpty() && runs.stream().allMatch(experiment::hasOldTests);
            Experiment.BothSides result = oldTests ? experiment.runOldTests(tests) : experiment.runInPlace(tests);
            for (Saving saving : savings) {
                if (new Recount(comparison, experiment).isFit(result, saving.run()) && repeats(saving, result)) {
                    repeated.add(saving.method());
                }
            }
            return Collections.unmodifiableSet(repeated);
        } catch (LaunchException | IOException _) {
            // no verdict depends on a gain, and the report marks it as unconfirmed
            return Set.of();
        }
    }

    private boolean repeats(Saving saving, Experiment.BothSides result) throws IOException, LimitException {
        ModuleVerdict run = saving.run();
        ModuleVerdict second = new HotSamples(comparison, run, experiment.ported())
                .judged(result.earlier().get(run.origin()), result.later().get(run.module()));
        return savingsIn(second, saving.method())
                .filter(again -> again.row().method().equals(saving.row().method()))
                .anyMatch(again -> 100 * Math.abs(again.instructions() - saving.instructions())
                        <= TOLERANCE_PERCENT * saving.instructions());
    }
}
