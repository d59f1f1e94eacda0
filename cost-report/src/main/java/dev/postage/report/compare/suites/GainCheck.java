package dev.postage.report.compare.suites;

import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Rules out noise before a report calls a method cheaper. Only the test in which it saves most is counted again. */
record GainCheck(Inquiry inquiry) {
    /** By how much the saving may differ in the second run. */
    private static final int TOLERANCE_PERCENT = 10;

    private record Saving(MethodKey method, ModuleVerdict run, TestCost row, long instructions) {}

    /** Concludes with the same costs, in which the methods whose gain has repeated are the confirmed ones. */
    Optional<RunRequest<MethodWorkload>> ask(MethodWorkload work) {
        List<Saving> savings = work.comparedAfter().keySet().stream()
                .filter(work::looksCheaper)
                .flatMap(method -> largestSaving(method).stream())
                .toList();
        if (savings.isEmpty()) {
            return Optional.empty();
        }
        List<ModuleVerdict> modules = savings.stream().map(Saving::run).toList();
        boolean oldTests = !inquiry.old().trials().isEmpty() && modules.stream().allMatch(inquiry::hasOldTests);
        Set<String> classes =
                Recount.classesOf(savings.stream().map(Saving::row).toList());
        return RunRequest.of(
                new Runs("to confirm a lower cost", oldTests ? Runs.Tests.OLD : Runs.Tests.OWN, modules, classes),
                result -> new MethodWorkload(
                        work.name(),
                        work.comparedBefore(),
                        work.comparedAfter(),
                        work.totalAfter(),
                        work.totalBefore(),
                        repeated(savings, result)));
    }

    private Optional<Saving> largestSaving(MethodKey method) {
        return Stream.concat(
                        inquiry.first().stream(),
                        inquiry.old().trials().values().stream().map(OldVersions.Trial::old))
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

    private Set<MethodKey> repeated(List<Saving> savings, Runs.Counted result) throws IOException, LimitException {
        Set<MethodKey> repeated = new HashSet<>();
        for (Saving saving : savings) {
            if (inquiry.isFit(result, saving.run()) && repeats(saving, result)) {
                repeated.add(saving.method());
            }
        }
        return repeated;
    }

    private boolean repeats(Saving saving, Runs.Counted result) throws IOException, LimitException {
        ModuleVerdict second = new HotSamples(inquiry.comparison(), saving.run()).judged(result);
        return savingsIn(second, saving.method())
                .filter(again -> again.row().method().equals(saving.row().method()))
                .anyMatch(again -> 100 * Math.abs(again.instructions() - saving.instructions())
                        <= TOLERANCE_PERCENT * saving.instructions());
    }
}
